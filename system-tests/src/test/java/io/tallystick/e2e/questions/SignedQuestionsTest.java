package io.tallystick.e2e.questions;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.tallystick.protocol.member.KeyIds;
import io.tallystick.system.Ran;
import io.tallystick.system.SignedClient;
import io.tallystick.system.TestNode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The rights of each role in sums, registers, receipts, blocks and screening. */
@Tag("ci")
class SignedQuestionsTest {
  private static final String LIMITED = " --code 1 --flags debits_must_not_exceed_credits,history";

  @TempDir static Path folder;
  private static TestNode node;
  private static SignedClient auditor;
  private static SignedClient alice;

  @BeforeAll
  static void start() throws Exception {
    node = TestNode.in(folder.resolve("data")).signed().embed();
    node.operator().writeKey(folder.resolve("operator.pem"));
    for (String code : List.of("acme", "a", "b")) {
      node.banks()
          .participant(code, "submit", "read", "admin")
          .writeKey(folder.resolve(code + ".pem"));
    }
    auditor = node.banks().participant("audit", "auditor", "approve");
    auditor.writeKey(folder.resolve("audit.pem"));
    alice = node.banks().participant("alice", "approve", "read");
    alice.writeKey(folder.resolve("alice.pem"));
    node.banks().open();
    for (String code : List.of("acme", "a", "b")) {
      by(code, "account create cash --ledger EUR --code 1").ok();
    }
  }

  @AfterAll
  static void stop() {
    node.close();
  }

  /** Runs a command; {@code ~} stands for the test's folder. */
  private static Ran by(String key, String command) {
    return node.client(words(command + " --key ~" + key + ".pem --participant " + key));
  }

  private static String[] words(String command) {
    return Stream.of(command.split(" ", -1))
        .map(word -> word.replace("~", folder + "/"))
        .toArray(String[]::new);
  }

  private static Ran pay(String key, String id, String from, String to, String amountAndMore) {
    return by(
        key,
        "transfer submit --id %s --debit %s --credit %s --amount %s"
            .formatted(id, from, to, amountAndMore));
  }

  /** A guarded account of a, whose debits and policy changes require the auditor or Alice. */
  private static void guard(String name) throws IOException {
    guard(name, "--ledger EUR --code 1 --flags guarded");
  }

  private static void guard(String name, String terms) throws IOException {
    by("a", "account create " + name + " " + terms).ok();
    Files.writeString(
        folder.resolve(name + ".json"),
        "{\"version\":0,\"approvers\":[\"%s\",\"%s\"],\"approvals\":1,\"change_approvals\":1}"
            .formatted(KeyIds.text(auditor.key.id()), KeyIds.text(alice.key.id())));
    by("a", "policy set " + name + " --file ~" + name + ".json").ok();
  }

  private static void approve(String account) {
    String id =
        by("operator", "approval list @a/" + account + " --json")
            .ok()
            .json()
            .findValue("id")
            .asText();
    by("alice", "approval approve @a/" + account + " " + id + " --approver-key ~alice.pem --json");
  }

  @Test
  void aParticipantSumsOnlyWhatItSees() {
    pay("a", "s1", "cash", "@b/cash", "1 --ledger EUR --code 71").ok();
    pay("b", "s2", "cash", "@acme/cash", "20 --ledger EUR --code 71").ok();
    Map.of("a", "100", "b", "2100", "acme", "2000", "audit", "2100")
        .forEach(
            (key, sum) ->
                assertThat(
                        by(key, "transfer sum --code 71 --json")
                            .ok()
                            .json()
                            .findValuesAsText("sum"))
                    .as(key)
                    .containsExactly(sum));
    assertThat(by("a", "transfer sum --account @b/cash --json").exits(1).text())
        .contains("account_not_found");
    assertThat(by("a", "transfer list --ledger EUR --code 71 --amount-min 2").ok().out())
        .contains("No matching");
    assertThat(by("a", "transfer trace s1 --json").exits(1).text()).contains("role_missing");
  }

  @Test
  void theRegistrarGetsRegisterAndSupplyAndNoOmissionPasses() throws Exception {
    by(
            "operator",
            "ledger create ACME --id 30001 --scale 0 --issue-account @acme/issued --registrar acme")
        .ok();
    by("acme", "account create issued --ledger ACME --code 1 --flags history").ok();
    by("acme", "account create of-a --ledger ACME --owner a" + LIMITED).ok();
    by("acme", "account create of-b --ledger ACME --owner b" + LIMITED).ok();
    String acme = " --ledger ACME --code 1";
    String issued =
        pay("acme", "i1", "issued", "of-a", "1000" + acme + " --json")
            .ok()
            .json()
            .path("timestamp")
            .asText();
    pay("acme", "i2", "issued", "of-b", "70" + acme + " --flags pending --timeout 1").ok();
    pay("acme", "i3", "issued", "of-b", "50" + acme + " --flags pending").ok();
    by(
            "acme",
            "transfer submit --id i4 --pending-id i3 --flags post_pending_transfer --amount 30 --ledger ACME")
        .ok();
    pay("a", "r1", "@acme/of-a", "@acme/issued", "150" + acme).ok();
    pay("a", "d1", "@acme/of-a", "@acme/of-b", "5" + acme).ok();
    pay("a", "d2", "@acme/of-a", "@acme/of-b", "9" + acme + " --flags pending").ok();
    Awaitility.await().until(() -> by("acme", "transfer show i2 --json").out().contains("expired"));

    by("acme", "ledger holder list ACME --out ~register.csv").ok();
    assertThat(folder.resolve("register.csv"))
        .hasContent("owner,account,balance,holds\na,of-a,845,9\nb,of-b,35,0");
    assertThat(
            by("audit", "ledger holder list ACME --json --at " + issued)
                .ok()
                .json()
                .findValuesAsText("balance"))
        .containsExactly("1000");
    assertThat(by("acme", "ledger holder list ACME --through 2200-01-01 --json").exits(1).text())
        .contains("time_not_final");
    assertThat(by("a", "ledger holder list ACME").exits(1).text()).contains("may not read it");
    assertThat(by("acme", "transfer sum --ledger ACME --json").ok().json().findValuesAsText("sum"))
        .containsExactly("1185");

    assertThat(by("acme", "ledger supply show ACME --receipt ~supply.txt").ok().out())
        .contains("880 ACME");
    Files.writeString(
        folder.resolve("policy.txt"),
        "log "
            + node.get("/log/keys").body().lines().findFirst().orElseThrow()
            + "\nquorum none\n");
    List<String> lines = Files.readAllLines(folder.resolve("supply.txt"));
    assertThat(check(lines).ok().json().path("supply").asText()).isEqualTo("880");
    assertThat(lines.indexOf("")).as("seven records after the first line").isEqualTo(8);
    for (int line = 1; line < lines.indexOf(""); line++) {
      List<String> changed = new ArrayList<>(lines);
      changed.set(line, "1" + lines.get(line));
      check(changed).exits(1);
      changed.remove(line);
      assertThat(check(changed).exits(1).text()).contains("record_omitted");
    }
  }

  private static Ran check(List<String> lines) throws IOException {
    Files.writeString(
        folder.resolve("saved.txt"), String.join("\r\n", lines), StandardCharsets.UTF_16);
    return TestNode.command(words("receipt verify ~saved.txt --policy ~policy.txt --json"));
  }

  @Test
  void holdsVoidsAndExpiriesAreNeitherDebitsNorCredits() {
    String eur = " --ledger EUR --code 1";
    by("b", "account create card --flags history" + eur).ok();
    pay("b", "h0", "cash", "card", "9" + eur).ok();
    assertThat(pay("b", "h1", "card", "cash", "5 --flags pending" + eur).ok().out())
        .contains("transfer h1, held ");
    assertThat(by("b", "transfer show h1").ok().out()).contains("held ").doesNotContain("settled");
    String end = "transfer submit --ledger EUR --pending-id ";
    assertThat(by("b", end + "h1 --flags void_pending_transfer").ok().out()).contains(", voided ");
    pay("b", "h2", "card", "cash", "4 --flags pending" + eur).ok();
    assertThat(by("b", end + "h2 --flags post_pending_transfer --amount 3").ok().out())
        .contains(", settled ");
    pay("b", "h3", "cash", "card", "2 --flags pending --timeout 1" + eur).ok();
    Awaitility.await().until(() -> by("b", "transfer show h3 --json").out().contains("expired"));

    List<String> lines = by("b", "account show card --history").ok().out().lines().toList();
    assertThat(column(lines, "debit")).containsExactly("3.00");
    assertThat(column(lines, "credit")).containsExactly("9.00");
    assertThat(column(lines, "balance")).startsWith("6.00");
    assertThat(column(lines, "not posted")).containsExactly("2.00", "2.00", "4.00", "5.00", "5.00");
  }

  /** The amounts below a title, with which they are aligned on the right. */
  private static List<String> column(List<String> table, String title) {
    int end = table.get(0).indexOf(title) + title.length();
    return table.stream()
        .skip(1)
        .map(line -> line.substring(end - "0.00".length(), end))
        .filter(cell -> !cell.isBlank())
        .toList();
  }

  @Test
  void onlyAnOperatorBlocksAndUnblocks() {
    String eur = " --ledger EUR --code 1";
    by("b", "account create mule" + eur).ok();
    pay("b", "own-close", "mule", "cash", "0" + eur + " --flags pending,closing_debit").ok();
    assertThat(by("b", "account block mule --reason mine --json").exits(1).text())
        .contains("role_missing");
    assertThat(by("operator", "account unblock @b/mule").ok().out()).contains("keeps it closed");

    JsonNode block = by("operator", "account block @b/mule --reason order-1 --json").ok().json();
    assertThat(block.path("remarks").toString()).contains("own-close");
    assertThat(
            by("operator", "account block @b/mule --reason order-2 --json")
                .ok()
                .json()
                .path("hold"))
        .isEqualTo(block.path("hold"));
    for (String hold : List.of("own-close", "@/" + block.path("hold").asText())) {
      assertThat(
              by(
                      "b",
                      "transfer submit --ledger EUR --flags void_pending_transfer --pending-id "
                          + hold)
                  .exits(1)
                  .text())
          .containsPattern("already_voided|account_not_owned");
    }
    assertThat(pay("b", "m1", "mule", "cash", "1" + eur).exits(1).text())
        .contains("debit_account_already_closed");
    String unblocked = by("operator", "account unblock @b/mule").ok().out();
    assertThat(pay("b", "m1-again", "mule", "cash", "1" + eur).exits(1).text())
        .contains("debit_account_already_closed");
    by("b", "hold void " + unblocked.replaceAll("(?s).*its owner voids (\\S+)\\..*", "$1")).ok();
    pay("b", "m2", "mule", "cash", "1" + eur).ok();

    by(
            "b",
            "escrow create --id e1 --debit mule --credit @a/cash --amount 7 --timeout 3600 --agent @acme/cash"
                + eur)
        .ok();
    assertThat(by("operator", "account block @b/mule --reason order-3").ok().out())
        .contains("7.00 EUR", "@acme/cash");
  }

  @Test
  void theOwnerCannotReadTheReasonOfABlock() {
    by("b", "account create suspect --ledger EUR --code 1").ok();
    String block = "account block @b/suspect --json --reason ";
    String hold = by("operator", block + "laundering").ok().json().path("hold").asText();

    assertThat(by("b", "transfer list --json").ok().out())
        .contains("closing_credit")
        .doesNotContain("laundering");
    by("b", "transfer show @/block-reason/" + hold).exits(1);
    assertThat(by("audit", "transfer show @/block-reason/" + hold).ok().out())
        .contains("laundering");
    assertThat(by("operator", block + "again").ok().out()).contains("before: laundering");
  }

  @Test
  void aGuardedAccountIsBlockedAtOnceAndItsOwnerCannotLiftThat() throws IOException {
    guard("safe");
    JsonNode block = by("operator", "account block @a/safe --reason order --json").ok().json();

    by("a", "hold void @/" + block.path("hold").asText()).exits(1);
    assertThat(pay("a", "f1", "cash", "safe", "1 --ledger EUR --code 1").exits(1).text())
        .contains("credit_account_already_closed");
    assertThat(by("operator", "account block @a/safe --reason again").ok().out())
        .contains("before: order");

    assertThat(by("operator", "account unblock @a/safe").ok().out()).startsWith("unblocked");
    pay("a", "f2", "cash", "safe", "1 --ledger EUR --code 1").ok();
  }

  @Test
  void unblockReportsAFrozenPolicyWhichScreeningDoesNotApprove() throws IOException {
    guard("cold");
    Files.writeString(folder.resolve("frozen.json"), "{\"version\": 1, \"frozen\": true}");
    by("a", "policy set cold --file ~frozen.json").ok();
    Files.writeString(folder.resolve("one.csv"), "account\n@b/cash\n");
    assertThat(
            by(
                    "audit",
                    "approval screen --list ~one.csv --account @a/cold --approver-key ~audit.pem --once")
                .exits(1)
                .out())
        .contains("a change of the policy");
    approve("cold");

    assertThat(by("operator", "account unblock @a/cold").exits(1).out())
        .contains("still blocked", "its policy is frozen");
  }

  @ParameterizedTest
  @CsvSource({
    // owner, its own approvers besides the auditor and Alice, change_approvals, distinct, warns
    "a,        0, 0, false, true",
    "a,        0, 1, false, false",
    "a,        1, 1, false, true",
    "a,        1, 2, false, false",
    "a,        2, 2, false, true",
    "a,        2, 2, true,  false",
    "operator, 1, 1, false, true",
    "operator, 0, 1, false, false"
  })
  void theScreenWarnsIfTheOwnerCanChangeThePolicyAlone(
      String owner, int own, int required, boolean distinct, boolean warns) throws Exception {
    by("operator", "participant update a --roles submit,read,admin,approve").ok();
    List<SignedClient> approvers = new ArrayList<>(List.of(auditor, alice));
    for (int added = 0; added < own; added++) {
      approvers.add(node.banks().key(owner, "approve"));
    }
    String name = "alone-" + own + required + distinct;
    Files.writeString(
        folder.resolve("alone.json"),
        "{\"version\":0,\"approvers\":%s,\"approvals\":1,\"change_approvals\":%d,\"distinct_participants\":%s}"
            .formatted(
                approvers.stream().map(one -> '"' + KeyIds.text(one.key.id()) + '"').toList(),
                required,
                distinct));
    by(owner, "account create " + name + " --ledger EUR --code 1 --flags guarded").ok();
    by(owner, "policy set " + name + " --file ~alone.json").ok();
    Files.writeString(folder.resolve("any.csv"), "account\n@b/cash\n");
    String account = (owner.equals("a") ? "@a/" : "@/") + name;
    String said =
        by(
                "audit",
                "approval screen --list ~any.csv --approver-key ~audit.pem --once --account "
                    + account)
            .ok()
            .text();
    assertThat(said.contains("can change its policy alone")).as(said).isEqualTo(warns);
  }

  @Test
  void theScreenRefusesAnAccountWhoseDebitsWouldNeverReachIt() throws IOException {
    Files.writeString(folder.resolve("free.csv"), "account\n@b/cash\n");
    Files.writeString(
        folder.resolve("free.json"),
        "{\"version\":0,\"approvers\":[\"%s\"],\"change_approvals\":1}"
            .formatted(KeyIds.text(auditor.key.id())));
    by("a", "account create free --ledger EUR --code 1 --flags guarded").ok();
    by("a", "policy set free --file ~free.json").ok();

    assertThat(
            by("audit", "approval screen --list ~free.csv --once --account @a/free")
                .exits(1)
                .text())
        .contains("none of its debits would be screened");
  }

  @Test
  void onlyAWindowStopsSplittingBelowTheThresholdOfApprovals() throws IOException {
    String terms =
        "\"approvers\":[\"%s\"],\"approvals\":1,\"approvals_above\":\"1000\",\"change_approvals\":0";
    String policy = terms.formatted(KeyIds.text(auditor.key.id()));
    String screen =
        "approval screen --list ~petty.csv --approver-key ~audit.pem --once --account @a/petty";
    String ten = "10 --ledger EUR --code 1";
    Files.writeString(folder.resolve("petty.csv"), "account\n@b/cash\n");
    by("a", "account create petty --ledger EUR --code 1 --flags guarded").ok();
    Files.writeString(folder.resolve("petty.json"), "{\"version\":0," + policy + "}");
    by("a", "policy set petty --file ~petty.json").ok();
    pay("a", "part-1", "petty", "cash", ten).ok();
    pay("a", "part-2", "petty", "cash", ten).ok();
    assertThat(by("audit", screen).ok().text()).contains("without a window");

    String window = ",\"windows\":[{\"seconds\":86400,\"amount_max\":\"3000\"}]}";
    Files.writeString(folder.resolve("petty.json"), "{\"version\":1," + policy + window);
    by("a", "policy set petty --file ~petty.json").ok();
    pay("a", "part-3", "petty", "cash", ten).ok();
    assertThat(pay("a", "part-4", "petty", "cash", ten + " --json").exits(1).text())
        .contains("window_amount");
    assertThat(by("audit", screen).ok().text()).doesNotContain("without a window");
  }

  @Test
  void aRestrictedIssueAccountTakesNoMoreTransfersOfZeroAndKeepsItsReceipts() throws Exception {
    String chf = " --ledger CHF --code 1";
    by("operator", "ledger create CHF --issue-account @acme/francs").ok();
    by("acme", "account create francs --flags history" + chf).ok();
    by("b", "account create chf --ledger CHF" + LIMITED).ok();
    pay("acme", "chf-1", "francs", "@b/chf", "5" + chf).ok();
    StringBuilder zeros =
        new StringBuilder("id,debit_account,credit_account,amount,currency,code\n");
    for (int id = 0; id < 30; id++) {
      zeros.append("zero-").append(id).append(",chf,@acme/francs,0,CHF,1\n");
    }
    Files.writeString(folder.resolve("zeros.csv"), zeros);
    by("b", "import --transfers-file ~zeros.csv --rejects ~zeros-rejected.csv").ok();
    by("acme", "account restrict francs").ok();
    assertThat(pay("b", "zero", "chf", "@acme/francs", "0" + chf).exits(1).text())
        .contains("credit_account_restricted");
    by("acme", "account create returns --ledger CHF" + LIMITED).ok();
    pay("b", "chf-2", "chf", "@acme/returns", "2" + chf).ok();
    pay("acme", "chf-3", "returns", "francs", "2" + chf).ok();
    assertThat(by("acme", "ledger supply show CHF --receipt ~chf.txt").ok().out())
        .contains("3.00 CHF");
  }

  @Test
  void holdersOfOneCurrencyAreNotNearEachOther() throws IOException {
    String usd = " --ledger USD --code 1";
    by("operator", "ledger create USD --issue-account @acme/mint").ok();
    by("acme", "account create mint --flags history" + usd).ok();
    for (String name : List.of("listed", "clean")) {
      by("b", "account create " + name + " --ledger USD" + LIMITED).ok();
      pay("acme", "to-" + name, "mint", "@b/" + name, "5" + usd).ok();
    }
    guard("usd", "--ledger USD" + LIMITED + ",guarded");
    pay("acme", "to-usd", "mint", "@a/usd", "5" + usd).ok();
    pay("a", "u1", "usd", "@b/clean", "1" + usd).ok();
    Files.writeString(folder.resolve("holder.csv"), "account\n@b/listed\n");
    String screen =
        "approval screen --list ~holder.csv --hops 2 --account @a/usd --approver-key ~audit.pem --once";
    assertThat(by("audit", screen).ok().out()).contains("approved: @a/usd");
  }

  @Test
  void aColumnOwnerIsRefusedOnlyInAPrivateLedger() throws IOException {
    by("operator", "ledger create GUILD --id 30003 --scale 2 --registrar acme").ok();
    String load = "import --accounts-file ~owners.csv --rejects ~rejects.csv";
    Path file = folder.resolve("owners.csv");
    Files.writeString(file, "account,currency,code,owner\nplain,EUR,1,b\nguild,GUILD,1,b\n");
    assertThat(by("acme", load).exits(1).text()).contains("'owner' it reads owning_participant");
    by("acme", "account show plain").exits(1);
    Files.writeString(file, "account,currency,code,owner\nplain,EUR,1,Ann Smith\n");
    assertThat(by("acme", load).ok().text()).contains("skipped columns: \"owner\"");
  }

  @Test
  void anAgentOutsideAPrivateLedgerReleasesAPartInDecimals() {
    String club = " --ledger CLUB --code 1";
    by("operator", "ledger create CLUB --id 30002 --scale 2 --registrar acme").ok();
    by("acme", "account create payer" + club).ok();
    by("acme", "account create payee" + club).ok();
    by("a", "account create panel --ledger EUR --code 1").ok();
    String terms = " --debit payer --credit payee --amount 5000 --timeout 3600 --agent @a/panel";
    assertThat(by("acme", "escrow create --id claim" + terms + club).ok().out())
        .contains(", held ");

    assertThat(by("a", "escrow release @acme/claim --amount 3200").ok().out())
        .contains("3200.00 CLUB");
    assertThat(by("acme", "account show payee --json").ok().json().path("credits_posted").asText())
        .isEqualTo("320000");
  }

  @Test
  void aGuardedSplitWaitsAndTheScreenChecksEveryRow() throws IOException {
    guard("vault");
    for (String name : List.of("M", "N", "P", "Q", "R")) {
      by("b", "account create " + name + " --ledger EUR --code 1").ok();
    }
    pay("b", "mn", "M", "N", "1 --ledger EUR --code 1").ok();
    pay("b", "np", "N", "P", "1 --ledger EUR --code 1").ok();
    String split =
        "transfer split --debit vault --amount 10 --ledger EUR --code 5 --payee @b/Q=1 --id ";
    assertThat(by("a", split + "clean --payee @b/R=1").exits(4).out())
        .contains("waiting for approvals");
    by("a", split + "near --payee @b/P=1").exits(4);
    assertThat(by("a", split + "clean --payee @b/R=1 --return --json").exits(1).text())
        .contains("split_not_booked");

    Files.writeString(folder.resolve("listed.csv"), "account\n@b/M\nM\n");
    String screen =
        "approval screen --list ~listed.csv --account @a/vault --approver-key ~audit.pem --once";
    assertThat(by("alice", screen + " --json").exits(1).text()).contains("role_missing");
    assertThat(by("audit", screen).exits(1).text())
        .contains(
            "approved: @a/vault",
            "@b/M - @b/N - @b/P",
            "replaces a second person",
            "do not exist: M");
    by("a", split + "clean --payee @b/R=1").ok();
    by("a", split + "near --payee @b/P=1").exits(4);
    assertThat(by("b", "account show Q --json").ok().json().path("credits_posted").asText())
        .isEqualTo("500");

    // The waiting chain and a staged funding of the same split exclude each other.
    by("a", split + "near --payee @b/P=1 --staged").exits(4);
    approve("vault");
    by("a", split + "near --payee @b/P=1").ok();
    assertThat(by("operator", "approval list @a/vault --json").ok().json().findValue("id"))
        .as("the overtaken request has ended")
        .isNull();
    assertThat(by("a", "account show vault --json").ok().json().path("debits_posted").asText())
        .isEqualTo("2000");
  }
}
