package io.tallystick.archive;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.datastax.oss.driver.api.core.CqlSession;
import com.fasterxml.jackson.databind.JsonNode;
import io.tallystick.client.LedgerClient;
import io.tallystick.client.RestoreState;
import io.tallystick.node.NodeFixture;
import io.tallystick.persistence.file.FileTree;
import io.tallystick.persistence.journal.JournalSessions;
import io.tallystick.protocol.member.KeyIds;
import io.tallystick.system.Keyspace;
import io.tallystick.system.Ran;
import io.tallystick.system.SignedBanks;
import io.tallystick.system.SignedClient;
import io.tallystick.system.TestNode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/**
 * The rows of the first table of docs/operate/recovery.md, in its order, on one ledger. A caller
 * sends transfers throughout, and the servers of cards and the desk run.
 */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("recovery")
class RecoveryDrillTest {
  private static final String EUR = " --ledger EUR --code 1";

  @TempDir static Path folder;

  private static DrillSite site;
  private static RecordedTraffic traffic;
  private static String approver;

  @BeforeAll
  static void openForBusiness() throws Exception {
    site = new DrillSite(folder);
    site.leadByFirst();
    await()
        .atMost(DrillSite.PATIENCE)
        .until(() -> site.client().get("/v1/ledgers").statusCode() == 200);
    site.run("ledger create EUR").ok();
    site.run("account create main" + EUR).ok();
    site.run("account create load" + EUR).ok();
    traffic = new RecordedTraffic(site.client());

    SignedClient bank = site.first().banks().participant("bank-a", "submit", "read", "approve");
    bank.writeKey(folder.resolve("approver.pem"));
    approver = KeyIds.text(bank.key.id());
    site.run("account create vault --flags guarded" + EUR).ok();
    setPolicy(0, "500000");
    pay("large", "vault", "main", "2000");
    pay("invoice", "main", "load", "12.50").ok();
    site.run("transfer show invoice --receipt " + folder.resolve("invoice.proof")).ok();
    String key = site.client().get("/log/keys").body().lines().findFirst().orElseThrow();
    Files.writeString(folder.resolve("trust.txt"), "log " + key + "\nquorum none\n");

    cards("table import " + CardTables.write(folder.resolve("tables"))).ok();
    site.tallystick()
        .inThisJvm("fx table import " + CardTables.writeDesk(folder.resolve("desk")))
        .ok();
    site.run("policy set control --no-approvals").ok();
    cards(
            "bank import "
                + CardTables.statement(folder, 1, "0,00", "C1000,00NTRFA/funding", "1000,00"))
        .ok();
    site.startPrograms();
  }

  @AfterAll
  static void stopAll() {
    if (traffic != null) {
      traffic.close();
    }
    if (site != null) {
      site.close();
    }
  }

  @AfterEach
  void everyAnsweredTransferIsThereAndWorkGoesOn() throws Exception {
    traffic.awaitMore();
    Set<String> answered = traffic.answered();
    assertThat(settled()).containsAll(answered).doesNotHaveDuplicates();
    site.assertProgramsWork();
  }

  @Test
  @Order(1)
  void aDamagedJournalIsRepairedBesideTheRunningNodes() throws Exception {
    // Only the leader reports the journal's height, and a stall can depose it at any time.
    await()
        .atMost(DrillSite.PATIENCE)
        .until(
            () -> {
              site.leadByFirst();
              return status().path("journalled_height").asLong() > 20;
            });
    Keyspace journal = site.firstKeyspace();
    try (CqlSession session = JournalSessions.open(journal.journalSettings())) {
      String unit =
          " WHERE persistence_id = 'settlement-batches|main|1' AND partition_nr = 0 AND sequence_nr = ?";
      String table = journal.name() + ".messages";
      UUID time = session.execute("SELECT timestamp FROM " + table + unit, 2L).one().getUuid(0);
      session.execute(
          "UPDATE " + table + " SET event = 0x0102" + unit + " AND timestamp = ?", 2L, time);
      session.execute("DELETE FROM " + table + unit, 3L);
    }
    assertThat(site.recoverInCluster(1).ok().out()).contains("Units 2 to 3", "Nothing was changed");
    assertThat(verify().exits(1).out()).contains("unit 2");

    site.recoverInCluster(1, "--apply").ok();

    verify().ok();
    assertEpoch(1, false);
  }

  @Test
  @Order(2)
  void oneNodeOfARunningClusterIsOnlyEmptied() throws Exception {
    site.group().stop(3);
    FileTree.remove(site.group().data(3).resolve("log"));
    assertThatThrownBy(() -> site.group().start(3)).hasMessageContaining("There is no log");
    assertThat(site.recoverInCluster(3, "--until", 5, "--apply").exits(1).out())
        .contains("is running");

    assertThat(site.recoverInCluster(3, "--apply").ok().out())
        .contains("A majority of the group is running");

    assertThat(site.group().data(3).resolve("set-aside-1/segments")).isNotEmptyDirectory();
    site.group().start(3);
    assertEpoch(1, false);
  }

  @Test
  @Order(3)
  void aSurvivorContinuesJournalArchiveAndOrigin() throws Exception {
    site.leadByFirst();
    site.stopNodes();
    lose(site.group().data(2), site.group().data(3));
    assertThat(site.recover(1, "--apply").exits(1).out()).contains("Give --node and --peers");

    assertThat(site.recoverInCluster(1, "--apply").exits(1).out()).contains("No majority");

    assertThat(site.beginEpoch("--apply").ok().out())
        .contains(
            "The segments stay", "The journal in Cassandra continues", "The archive continues")
        .doesNotContain("new origin");

    startCluster(1000);
    assertEpoch(1000, true);
  }

  @Test
  @Order(4)
  void payOutsAreHeldUntilAnOperatorConfirms() throws Exception {
    assertThat(cards("member pay-out A EUR 100 --reference out-0").exits(1).err())
        .contains("pay-out resume");
    SignedClient member = site.first().banks().key("bank-a", "submit", "read");
    Path memberKey = member.writeKey(folder.resolve("member.pem"));
    assertThat(
            site.first().client("pay-out", "resume", "--key", memberKey.toString()).exits(1).err())
        .contains("operator");

    assertThat(site.run("pay-out resume").ok().out()).contains("is confirmed");

    assertEpoch(1000, false);
  }

  @Test
  @Order(5)
  void aLostClusterComesBackFromS3() throws Exception {
    site.leadByFirst();
    traffic.awaitMore();
    site.stopNodes();
    lose(
        site.group().data(1),
        site.group().data(2),
        site.group().data(3),
        folder.resolve("archive"));

    JsonNode report =
        site.beginEpoch("--ignore", "cassandra", "--ignore", "archive", "--apply", "--json")
            .ok()
            .json();

    assertThat(report.at("/kept/parts").findValuesAsText("source")).containsExactly("copy");
    assertThat(report.path("settings").toString())
        .contains("_e2000", "drill/main/epoch-2000", "archive/epoch-2000", "ledger/epoch-2000");
    assertThat(report.path("steps")).hasSize(3);
    traffic.forgetAfter(Instant.parse(report.at("/kept/time").asText()));
    startCluster(2000);
    assertEpoch(2000, true);
    assertThat(pay("too-large", "vault", "main", "6000").text()).contains("transfer_max");
    Path old = folder.resolve("invoice.proof");
    TestNode.command("receipt", "verify", old.toString(), "--policy", folder + "/trust.txt").ok();
    Path fresh = folder.resolve("invoice-again.proof");
    site.run("transfer show invoice --receipt " + fresh).ok();
    assertThat(recordAndIndex(fresh)).hasSize(2).isEqualTo(recordAndIndex(old));
    assertThat(status().path("public_log").asText()).contains("before as drill/main,");
  }

  @Test
  @Order(6)
  void aLostFolderGetsTheLongerOfJournalAndArchive() throws Exception {
    site.stopNodes();
    lose(site.group().data(1), site.group().data(2), site.group().data(3));
    assertThatThrownBy(() -> site.alone().embed()).hasMessageContaining("Run recover");

    assertThat(site.recover(1, "--apply").exits(1).out()).contains("Give --node and --peers");

    JsonNode report = site.beginEpoch("--apply", "--json").ok().json();

    assertThat(report.at("/kept/height").asLong())
        .isEqualTo(
            report.path("sources").findValues("height").stream()
                .mapToLong(JsonNode::asLong)
                .max()
                .orElseThrow());
    traffic.forgetAfter(Instant.parse(report.at("/kept/time").asText()));
    startAlone(3000);
    assertEpoch(3000, true);
  }

  @Test
  @Order(7)
  void aCopyIsContinuedByTheArchive() throws Exception {
    site.stopNodes();
    Path copy = folder.resolve("copy");
    NodeFixture.copyTree(site.group().data(1), copy);
    site.start(site.alone());
    traffic.awaitMore();
    site.stopNodes();
    lose(site.group().data(1));

    JsonNode report =
        site.recover(1, "--other-data", copy, "--ignore", "cassandra", "--apply", "--json")
            .ok()
            .json();

    assertThat(report.at("/kept/parts").findValuesAsText("source"))
        .containsExactly(copy.toString(), "archive");
    startAlone(4000);
    assertEpoch(4000, true);
  }

  @Test
  @Order(8)
  void ofTwoHistoriesTheOperatorChoosesOne() throws Exception {
    site.stopNodes();
    Path other = folder.resolve("other");
    NodeFixture.copyTree(site.group().data(1), other);
    site.start(site.alone());
    traffic.awaitMore();
    site.first().awaitJournalled();
    site.stopNodes();
    try (TestNode wrong =
        TestNode.in(other)
            .signed(site.client().key)
            .config(site.config())
            .set("archive.folder", "")
            .set("archive.copy", "")
            .embed()) {
      assertThat(
              wrong
                  .operator()
                  .result("/v1/transfers", SignedBanks.transfer("wrong", "main", "load")))
          .isEqualTo("created");
    }
    assertThat(site.recover(1, "--other-data", other, "--apply").exits(1).out())
        .contains("contradict each other", "--keep-source data", "--keep-source " + other);

    assertThat(
            site.recover(1, "--other-data", other, "--keep-source", "data", "--apply").ok().out())
        .contains("discards 1 answered");

    startAlone(5000);
    assertThat(settled()).doesNotContain("wrong");
  }

  @Test
  @Order(9)
  void aForkedLogSignsAgainUnderANewOrigin() throws Exception {
    site.stopNodes();
    Path keys = folder.resolve("etc-4000");
    Files.writeString(
        site.config(), DrillSite.include(keys.resolve("log.conf")), StandardOpenOption.APPEND);
    site.start(site.alone());
    assertThat(status().path("public_log").asText()).startsWith("log_forked");
    site.stopNodes();

    TestNode.command("log", "key", "create", keys.toString(), "--origin", "drill/second").ok();

    site.start(site.alone());
    site.run("transfer show invoice --receipt " + folder.resolve("second.proof")).ok();
    assertThat(folder.resolve("second.proof")).content().contains("drill/second");
  }

  /** The bank has executed the forgotten order, so member A has 600 left, not 1,000. */
  @Test
  @Order(10)
  void goingBackListsWhatIsUndoneAndPaysNothingTwice() throws Exception {
    site.run("pay-out resume").ok();
    pay("noon", "main", "load", "1").ok();
    String noon = site.get("/v1/transfers/noon").path("time").asText();
    afternoon();
    site.stopPrograms();
    site.stopNodes();

    assertThat(site.recover(1, "--until", noon, "--apply").ok().out())
        .contains("Discarded revocations", "bank-a", "400.00 EUR", "out-1", "policy version 2");

    Set<String> undone = traffic.forgetAfter(Instant.parse(noon));
    startAlone(6000);
    site.startPrograms();
    assertThat(undone).isNotEmpty().doesNotContainAnyElementsOf(settled());
    assertThat(site.get("/v1/accounts/vault/policy").path("version").asInt()).isEqualTo(1);
    assertThat(
            site.run(
                    "approval approve vault large --approver-key " + folder.resolve("approver.pem"))
                .ok()
                .out())
        .contains("settled");
    assertThat(pay("late", "main", "load", "3").ok().out()).contains("created");
    resumePayOuts();
  }

  private static void afternoon() throws Exception {
    cards("member pay-out A EUR 400 --reference out-1").ok();
    setPolicy(1, "300000");
    SignedClient leaked = site.first().banks().key("bank-a", "submit");
    site.run("participant key revoke bank-a " + KeyIds.text(leaked.key.id())).ok();
    pay("late", "main", "load", "2").ok();
    traffic.awaitMore();
  }

  private static void resumePayOuts() throws Exception {
    cards(
        "bank import " + CardTables.statement(folder, 2, "1000,00", "D400,00NTRFout-1", "600,00"));
    cards("bank reconcile").ok();
    site.run("pay-out resume").ok();
    assertThat(cards("member pay-out A EUR 601 --reference out-3").exits(1).err())
        .contains("600.00");
    cards("member pay-out A EUR 600 --reference out-4").ok();
  }

  private static void lose(Path... folders) throws IOException {
    for (Path lost : folders) {
      FileTree.remove(lost);
    }
  }

  private static void startCluster(long epoch) throws IOException {
    site.useSettingsOf(epoch);
    site.group().start(1);
    List.of(2, 3).parallelStream().forEach(site.group()::start);
  }

  private static void startAlone(long epoch) throws IOException {
    site.useSettingsOf(epoch);
    site.start(site.alone());
  }

  private static void assertEpoch(long epoch, boolean holdsPayOuts) throws Exception {
    assertThat(status().path("epoch").asLong()).isEqualTo(epoch);
    try (LedgerClient client = site.client().ledger()) {
      assertThat(RestoreState.read(client.api()).holdsPayOuts()).isEqualTo(holdsPayOuts);
    }
  }

  private static List<String> settled() {
    return site.run("export --after start")
        .ok()
        .out()
        .lines()
        .map(line -> new Ran(0, line, "").json().path("name").asText())
        .filter(name -> !name.isEmpty())
        .toList();
  }

  private static JsonNode status() throws Exception {
    return site.get("/v1/status");
  }

  private static Ran verify() {
    return site.run("verify --data " + site.group().data(1) + " --config " + site.config());
  }

  private static void setPolicy(int replaces, String transferMax) throws IOException {
    String policy =
        """
        {"version": %d, "transfer_max": "%s", "approvers": ["%s"], "approvals": 1,
         "approvals_above": "100000", "change_approvals": 0}
        """
            .formatted(replaces, transferMax, approver);
    Path file = Files.writeString(folder.resolve("policy.json"), policy);
    site.run("policy set vault --file " + file).ok();
  }

  private static List<String> recordAndIndex(Path receipt) throws IOException {
    return Files.readAllLines(receipt).stream()
        .filter(line -> line.startsWith("extra ") || line.startsWith("index "))
        .map(
            line ->
                line.startsWith("extra ") ? withoutPath(line.substring("extra ".length())) : line)
        .toList();
  }

  /** The path to the ledger's own record grows with the tree. */
  private static String withoutPath(String extra) {
    return new String(Base64.getDecoder().decode(extra), StandardCharsets.UTF_8)
        .replaceAll("\"path\":\\[[^]]*]", "");
  }

  private static Ran cards(String arguments) {
    return site.tallystick().inThisJvm("cards " + arguments);
  }

  private static Ran pay(String id, String debit, String credit, String amount) {
    return site.run(
        "transfer submit --id %s --debit %s --credit %s --amount %s%s"
            .formatted(id, debit, credit, amount, EUR));
  }
}
