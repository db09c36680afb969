package io.tallystick.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tallystick.api.RefusingPort;
import io.tallystick.api.status.ReleasedResponses;
import io.tallystick.options.Console;
import io.tallystick.options.ExitCode;
import io.tallystick.toolkit.format.Times;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class ClientCommandsTest {
  private static final ObjectMapper MAPPER = new ObjectMapper();

  private FakeServer server;

  @BeforeEach
  void start() {
    server = FakeServer.start();
  }

  @AfterEach
  void stop() {
    server.close();
  }

  private CliRun run(String... arguments) {
    List<String> all = new ArrayList<>(List.of(arguments));
    all.add("--url");
    all.add(server.url());
    return CliRun.of(all.toArray(String[]::new));
  }

  private void twoAccounts() {
    assertThat(run("ledger", "create", "EUR").exitCode()).isZero();
    for (String name : List.of("customer:1", "shop:7")) {
      CliRun created = run("account", "create", name, "--ledger", "EUR", "--code", "100");
      assertThat(created.exitCode()).as(created.err()).isZero();
    }
  }

  private CliRun pay(String id, String amount) {
    return run(
        "transfer",
        "submit",
        "--id",
        id,
        "--debit",
        "customer:1",
        "--credit",
        "shop:7",
        "--amount",
        amount,
        "--ledger",
        "EUR",
        "--code",
        "1",
        "--value-date",
        "1993-01-31");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{'version': 0, 'windows': []}, 'transfer_max': 5}",
        "{'version': 0} {'frozen': true}",
        "{'version': 0, 'transfer_max': 5, 'transfer_max': 500}"
      })
  void aPolicyFileIsReadWholeOrRefused(String text, @TempDir Path folder) throws IOException {
    Path file = Files.writeString(folder.resolve("policy.json"), text.replace('\'', '"'));

    CliRun set = run("policy", "set", "vault", "--file", file.toString(), "--json");

    assertThat(set.exitCode()).isNotZero();
    assertThat(set.err()).contains("json_malformed", "policy.json is not valid JSON");
  }

  @Test
  void aDeclaredLedgerIsToldWithItsNumberAndScale() {
    CliRun run = run("ledger", "create", "EUR", "--scale", "2");
    assertThat(run.exitCode()).isZero();
    assertThat(run.out()).isEqualTo("created: ledger EUR, number 978, 2 decimal places\n");
  }

  @Test
  void aLedgerThatExistsDifferentlyIsRefusedWithOne() {
    run("ledger", "create", "EUR");
    CliRun run = run("ledger", "create", "EUR", "--scale", "3");
    assertThat(run.exitCode()).isEqualTo(ExitCode.REFUSED);
    assertThat(run.err())
        .contains(
            "ledger EUR was refused: exists_with_different_scale",
            "exists with a different number");
  }

  @Test
  void anAccountShowsDecimalAmountsOfItsLedger() {
    twoAccounts();
    assertThat(pay("t-1", "12.5").exitCode()).isZero();
    CliRun run = run("account", "show", "shop:7");
    assertThat(run.exitCode()).isZero();
    assertThat(run.out().lines())
        .contains(
            "account          shop:7",
            "ledger           EUR",
            "debits posted    0.00",
            "credits posted   12.50",
            "balance          12.50");
  }

  @Test
  void historyShowsBothSidesAndTheValueDate() {
    twoAccounts();
    pay("t-1", "12.5");
    pay("t-2", "1");
    CliRun run = run("account", "show", "customer:1", "--history");
    List<String> lines = run.out().lines().toList();
    assertThat(lines.get(0)).startsWith("time").contains("counterparty", "debit", "value date");
    assertThat(lines).hasSize(3);
    assertThat(lines.get(1)).contains("shop:7", "1.00", "1993-01-31");
    assertThat(lines.get(2)).contains("shop:7", "12.50", "1993-01-31");
  }

  @Test
  void aDryRunShowsTheSharesAndSendsNothing() {
    twoAccounts();
    String split =
        "transfer split --id s --debit customer:1 --amount 10 --ledger EUR --code 1"
            + " --payee shop:7=2 --payee other=1 --dry-run";
    CliRun run = run(split.split(" ", -1));
    assertThat(run.exitCode()).isZero();
    assertThat(run.out()).containsSubsequence("shop:7", "6.67", "other", "3.33", "10.00 EUR");
    assertThat(run((split + " --json").split(" ", -1)).out()).contains("\"667\"", "dry_run");
    assertThat(run((split + " --return").split(" ", -1)).exitCode()).isEqualTo(2);
    assertThat(server.bodyRows).isEmpty();
  }

  @Test
  void historyReadsAsManyRowsAsAskedFor() {
    twoAccounts();
    for (int i = 0; i < 5; i++) {
      pay("t-" + i, "1");
    }
    CliRun run = run("account", "show", "customer:1", "--history", "--limit", "3");
    assertThat(run.out().lines()).hasSize(4);
  }

  @Test
  void atAsksForTheTimeInNanoseconds() {
    twoAccounts();
    CliRun run = run("account", "show", "customer:1", "--at", "2026-09-21T14:13:21.5Z");
    assertThat(run.exitCode()).isZero();
    assertThat(server.asked).anyMatch(path -> path.endsWith("customer%3A1?at=1790000001500000000"));
  }

  @Test
  void throughAsksForTheLastNanosecondOfTheDayInTheZone() {
    twoAccounts();
    run("account", "show", "customer:1", "--through", "2026-09-21", "--zone", "Europe/Prague");
    run("transfer sum --since 2026-09-21 --through 2026-09-21 --zone Europe/Prague".split(" "));
    assertThat(server.asked)
        .anyMatch(path -> path.endsWith("customer%3A1?at=1790027999999999999"))
        .anyMatch(
            path ->
                path.contains("from=1789941600000000000")
                    && path.contains("to=1790027999999999999"));
  }

  @Test
  void jsonIsTheServersAnswerWithTheAvailableAmount() throws IOException {
    twoAccounts();
    CliRun run = run("account", "show", "customer:1", "--json");
    JsonNode json = MAPPER.readTree(run.out());
    ObjectNode answer = (ObjectNode) MAPPER.readTree(server.account("customer:1").toString());
    assertThat(json).isEqualTo(answer.put("available", "0"));
  }

  @Test
  void anAccountThatIsNotThereIsRefusedAndNamed() {
    CliRun run = run("account", "show", "customer:9");
    assertThat(run.exitCode()).isEqualTo(ExitCode.REFUSED);
    assertThat(run.err()).contains("customer:9").contains("There is no account");
  }

  @Test
  void aTransferIsSubmittedOnceUnderItsId() {
    twoAccounts();
    assertThat(pay("t-1", "12.50").out()).startsWith("created: transfer t-1");
    assertThat(pay("t-1", "12.50").out()).startsWith("exists: transfer t-1");
    CliRun differs = pay("t-1", "12.51");
    assertThat(differs.exitCode()).isEqualTo(ExitCode.REFUSED);
    assertThat(differs.err()).contains("exists_with_different_amount");
    assertThat(server.settledIds()).hasSize(1);
  }

  @Test
  void aTransferWithoutAnIdGetsOneThatIsShownBeforehand() {
    twoAccounts();
    CliRun run =
        run(
            "transfer",
            "submit",
            "--debit",
            "customer:1",
            "--credit",
            "shop:7",
            "--amount",
            "1",
            "--ledger",
            "EUR",
            "--code",
            "1");
    assertThat(run.exitCode()).isZero();
    assertThat(run.err()).matches("id [0-9a-f-]{36}\n");
  }

  @Test
  void anAmountThatTheScaleCannotHoldIsWrongUsageAndNotSent() {
    twoAccounts();
    CliRun run = pay("t-1", "12.505");
    assertThat(run.exitCode()).isEqualTo(ExitCode.USAGE);
    assertThat(run.err()).contains("12.505").contains("at most 2 decimal places");
    assertThat(server.settledIds()).isEmpty();
  }

  @Test
  void aTransferIsShownWithItsBatch() {
    twoAccounts();
    pay("t-1", "12.50");
    CliRun run = run("transfer", "show", "t-1");
    assertThat(run.out())
        .contains("debit account   customer:1", "12.50 EUR", "value date      1993-01-31");
  }

  @Test
  void aBatchIsShownWithItsRecords() {
    twoAccounts();
    pay("t-1", "12.50");
    CliRun run = run("batch", "show", "4", "--records", "10");
    assertThat(run.exitCode()).isZero();
    assertThat(run.out()).contains("hash", "040404").contains("customer:1").contains("12.50");
    assertThat(run("batch", "show", "7").exitCode()).isEqualTo(ExitCode.REFUSED);
  }

  @Test
  void ledgersAreListedWithEqualTotals() {
    twoAccounts();
    pay("t-1", "12.50");
    CliRun run = run("ledger", "list");
    assertThat(run.out()).contains("EUR").contains("12.50").contains("debits = credits");
  }

  @Test
  void statusShowsHeights() {
    CliRun run = run("status");
    assertThat(run.exitCode()).isZero();
    assertThat(run.out()).contains("settled").contains("journalled").contains("leader");
  }

  @Test
  void statusNamesTheNodesThatAnUpgradeWaitsFor() {
    assertThat(run("status").out()).doesNotContain("upgrade");
    ObjectNode status = server.read("/v1/status");
    status.putArray("upgrade_waits_for").add(2).add(3);
    server.status = FakeAnswer.json(status);
    assertThat(run("status").out())
        .containsPattern("upgrade +unfinished; on an earlier release or down: node 2, 3\\n");
    assertThat(run("status", "--json").out()).containsPattern("\"upgrade_waits_for\" : . 2, 3 .");
  }

  @Test
  void statusShowsTheBackupAndWhatARecoveryHasLeftToDo() {
    ObjectNode status =
        server.read("/v1/status").put("pay_outs_held", true).put("policies_lost", 7);
    status.putArray("policies_lost_accounts").add("a").add("b").add("c").add("d").add("e").add("f");
    status
        .putObject("archive")
        .put("state", "ok")
        .put("address", "/backup")
        .put("height", 12)
        .put("age_ms", 0)
        .put("verified_at", "2026-01-02T03:04:05Z");
    status
        .putObject("archive_copy")
        .put("state", "failing")
        .put("address", "s3://b/l")
        .put("age_ms", 5_000)
        .put("problem", "refused\u001b[2J");
    server.status = FakeAnswer.json(status);

    assertThat(run("status").out())
        .contains(
            "/backup, height 12, no lag, verified at 2026-01-02T03:04:05Z",
            "FAILING: s3://b/l, height unknown, 5",
            "s behind, not yet verified; refused",
            "7 (a, b, c, d, e, ...); set each again",
            "HELD since a recovery")
        .doesNotContain("\u001b");
  }

  @Test
  void statusShowsANodeOfTheLastRelease() {
    server.status = FakeAnswer.json(ReleasedResponses.status());
    assertThat(run("status").out())
        .containsPattern("archive +/tmp/st/archive, height 9, no lag, verified at 2026-")
        .containsPattern("archive copy +none\\n")
        .containsPattern("pay-outs +not held\\n")
        .containsPattern("witness +witness.example.com: signed 9 records at 2026-")
        .containsPattern("share +bank-a .participant 2.: 1 of 2,977,690\\n")
        .containsPattern("commit +53eddeb\\n");
  }

  @Test
  void statusAsJsonKeepsTheFieldsOfALaterRelease() {
    ObjectNode later = ReleasedResponses.status().put("region", "eu");
    later.withObjectProperty("archive").put("packs", 3);
    server.status = FakeAnswer.json(later);
    assertThat(run("status", "--json").out()).isEqualToIgnoringNewLines(later.toPrettyString());
  }

  @Test
  void aMissingHeightIsNotShownAsZero() {
    server.status = FakeAnswer.json(ReleasedResponses.status().without("sealed_height"));
    CliRun run = run("status");
    assertThat(run.exitCode()).isNotZero();
    assertThat(run.out()).isEmpty();
    assertThat(run.err()).contains("sealed_height");
  }

  @Test
  void statusShowsTheTimeOfTheNewestBatch() {
    long newest = 1_790_000_000_000_000_001L;
    server.status =
        FakeAnswer.json(server.read("/v1/status").put("timestamp", Long.toString(newest)));
    assertThat(run("status").out()).containsPattern("last stamp +" + Times.formatNanos(newest));
  }

  @Test
  void aJournalOfWhichNothingIsKnownYetIsNotShownAsEmpty() {
    ObjectNode status = server.read("/v1/status");
    status.put("sealed_height", 25_674).put("journalled_height", 0).put("journal", "starting");
    server.status = FakeAnswer.json(status.put("journal_lag_batches", 0));
    assertThat(run("status").out()).containsPattern("journalled +starting\\n");
    status.put("journalled_height", 25_000).put("journal_lag_batches", 674);
    server.status = FakeAnswer.json(status);
    assertThat(run("status").out()).contains("height 25,000, 674 batches (");
  }

  @Test
  void aServerThatCannotTakeItNowIsToldWithThree() {
    twoAccounts();
    server.failures.add(FakeServer.Failure.UNAVAILABLE_503);
    CliRun run = pay("t-1", "1");
    assertThat(run.exitCode()).isEqualTo(ExitCode.UNREACHABLE);
    assertThat(run.err()).contains("the journal is behind").contains("Try again in 1 second");
  }

  @Test
  void anUnknownOutcomeIsToldWithThreeAndMayBeRepeated() {
    twoAccounts();
    server.failures.add(FakeServer.Failure.UNKNOWN_504);
    CliRun run = pay("t-1", "1");
    assertThat(run.exitCode()).isEqualTo(ExitCode.UNREACHABLE);
    assertThat(run.err()).contains("nothing settles twice");
    assertThat(pay("t-1", "1").out()).startsWith("exists");
  }

  @Test
  void whoNamedNoIdIsToldTheOneThatKeepsATransferFromSettlingTwice() {
    twoAccounts();
    String[] pay =
        ("transfer submit --debit customer:1 --credit shop:7 --amount 1 --ledger EUR --code 1"
                + " --value-date 1993-01-31")
            .split(" ");
    for (FakeServer.Failure failure :
        List.of(FakeServer.Failure.UNKNOWN_504, FakeServer.Failure.BROKEN)) {
      server.failures.add(failure);
      CliRun run = run(pay);
      assertThat(run.exitCode()).isEqualTo(ExitCode.UNREACHABLE);
      Matcher told = Pattern.compile("add --id ([0-9a-f-]{36}), ").matcher(run.err());
      assertThat(told.find()).as(run.err()).isTrue();
      assertThat(pay(told.group(1), "1").out()).startsWith("exists");
    }
  }

  /** Runs a command whose output cannot be written. */
  private CliRun unwritten(boolean piped, String... arguments) throws IOException {
    Writer closed = Writer.nullWriter();
    closed.close();
    StringWriter err = new StringWriter();
    Console console =
        new Console(new PrintWriter(closed), new PrintWriter(err), false, () -> piped);
    return new CliRun(new Main(console, () -> null).run(arguments), "", err.toString());
  }

  @Test
  void anAnswerThatCannotBeWrittenIsNoSuccess() throws IOException {
    CliRun run = unwritten(false, "ledger", "list", "--url", server.url());
    assertThat(run.exitCode()).isEqualTo(ExitCode.UNREACHABLE);
    assertThat(run.err()).contains("The output is incomplete").doesNotContain("same ids");
  }

  @Test
  void lostOutputNamesTheBookingAndTheIdThatRepeatsIt() throws IOException {
    twoAccounts();
    String line =
        "transfer submit --debit customer:1 --credit shop:7 --amount 1 --ledger EUR --code 1 --json --url "
            + server.url();
    CliRun run = unwritten(false, line.split(" "));
    String id = run.err().lines().findFirst().orElseThrow().substring("id ".length());
    JsonNode error = MAPPER.readTree(run.err().substring(run.err().indexOf('{')));
    assertThat(run.exitCode()).isEqualTo(ExitCode.UNREACHABLE);
    assertThat(error.path("error").asText()).isEqualTo("answer_not_written");
    assertThat(error.path("message").asText()).endsWith("The transfer " + id + " was booked.");
    assertThat(error.path("next").asText()).contains("--id " + id);
    assertThat(CliRun.of((line + " --id " + id).split(" ")).out()).contains("exists");
    assertThat(server.settledIds()).hasSize(1);
  }

  @Test
  void optionsBeforeTheVerbTakeEffect() throws IOException {
    twoAccounts();
    String line =
        "account --url " + server.url() + " --json create z --ledger EUR --code 1 --user-data-64 7";
    CliRun run = CliRun.of(line.split(" "));
    assertThat(MAPPER.readTree(run.out()).findValuesAsText("result")).containsExactly("created");
    assertThat(server.account("z").path("user_data_64").asText()).isEqualTo("7");
  }

  @Test
  void aReaderThatHasReadEnoughEndsACommandQuietlyAsTheSignalForItWould() throws IOException {
    CliRun run = unwritten(true, "ledger", "list", "--url", server.url());
    assertThat(run.exitCode()).isEqualTo(128 + 13);
    assertThat(run.err()).isEmpty();
    assertThat(unwritten(true, "account", "show", "nobody", "--url", server.url()).exitCode())
        .isEqualTo(ExitCode.REFUSED);
  }

  @Test
  void noServerIsToldWithThreeAndWhatToDo() throws IOException {
    CliRun run;
    try (RefusingPort port = new RefusingPort()) {
      run = CliRun.of("status", "--url", port.url().toString());
    }
    assertThat(run.exitCode()).isEqualTo(ExitCode.UNREACHABLE);
    assertThat(run.err()).contains("No server answers").contains("./tallystick start");
  }

  @Test
  void aKeyFileThatIsNotThereIsWrongUsage() {
    CliRun run = run("status", "--key", "no-such-key.pem");
    assertThat(run.exitCode()).isEqualTo(ExitCode.USAGE);
    assertThat(run.err()).contains("no-such-key.pem", "does not exist");
  }

  @Test
  void failuresComeInJsonToo() throws IOException {
    CliRun run = run("account", "show", "customer:9", "--json");
    JsonNode json = MAPPER.readTree(run.err());
    assertThat(json.path("error").asText()).isEqualTo("account_not_found");
    assertThat(json.path("exit_code").asInt()).isEqualTo(1);
    assertThat(run.out()).isEmpty();
  }
}
