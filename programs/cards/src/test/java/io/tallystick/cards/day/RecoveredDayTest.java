package io.tallystick.cards.day;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.cards.app.cli.CardsCommandLine;
import io.tallystick.cards.scheme.file.Samples;
import io.tallystick.program.cli.ProgramContext;
import io.tallystick.program.inbox.MemberFolders;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * A has 500.00, and was paid 99.75 for window 1 without a nostro account. Then the ledger goes
 * back.
 */
class RecoveredDayTest {
  @TempDir Path folder;
  private Scheme scheme;
  private final StringWriter text = new StringWriter();
  private long beforeSaleNs;
  private long beforeCloseNs;

  @BeforeEach
  void payOut() throws IOException {
    scheme = new Scheme(folder, "mon-fri,20:00,Europe/Berlin", "EUR,1,14:00,yes");
    scheme.payIn("A", 500_00, "A/own");
    scheme.payIn("B", 500_00, "B/own");
    beforeSaleNs = scheme.ledger.newestNs();
    scheme.sell("A", "B", 100_00);
    beforeCloseNs = scheme.ledger.newestNs();
    scheme.serveAt("2026-12-21T19:00:00Z");
    scheme.serveAt("2026-12-22T13:00:00Z");
    assertThat(scheme.events).containsExactly("out-1-A 9975");
    scheme.events.clear();
  }

  private int run(String... arguments) {
    text.getBuffer().setLength(0);
    PrintWriter out = new PrintWriter(text);
    Map<String, String> environment = Map.of("USER", "anna", "TALLYSTICK_CARDS_PASSWORD", "secret");
    ProgramContext context =
        new ProgramContext(out, out, options -> scheme.ledger, scheme.clock, environment);
    int exitCode = CardsCommandLine.create(context).execute(arguments);
    out.flush();
    return exitCode;
  }

  private int reconcile() {
    return run("bank", "reconcile", "--folder", folder.toString());
  }

  private void decide(String command, String payOut) {
    assertThat(run("bank", "order", command, payOut)).as(text.toString()).isZero();
    assertThat(text.toString()).startsWith("waits for a second person");
    assertThat(scheme.ledger.approveAll()).containsExactly("created");
    assertThat(run("bank", "order", command, payOut)).as("a repeat: %s", text).isZero();
    assertThat(scheme.ledger.approveAll()).isEmpty();
  }

  private void recover(long toNs, boolean hasList, boolean hasFile) throws IOException {
    if (!hasFile) {
      Files.delete(MemberFolders.visible(folder.resolve("payments")).get(0));
    }
    scheme.ledger.recover(toNs, hasList ? Long.MAX_VALUE : 0);
    scheme.restart();
  }

  private void serveLater() throws IOException {
    scheme.ledger.pass(Duration.ofMinutes(2));
    scheme.serve();
  }

  private long worthOfA() {
    return scheme.ledger.net("set:A:EUR") + scheme.ledger.net("cards-owes:A:EUR");
  }

  @ParameterizedTest
  @CsvSource({
    "true,  false, confirm,  out-1-A, discarded by the recovery, 50000, 0",
    "false, true,  confirm,  out-1-A, discarded by the recovery, 50000, 0",
    "true,  true,  release,  out-1-A, discarded by the recovery, 50000, 1",
    "false, false, confirm,  out-1-A, due before the recovery,   50000, 0",
    "false, false, release,  --all,   due before the recovery,   50000, 1",
    "false, false, withdraw, out-1-A, due before the recovery,   59975, 0",
  })
  void aPersonDecidesAndLaterWindowsArePaidAsUsual(
      boolean hasList,
      boolean hasFile,
      String command,
      String name,
      String why,
      long worth,
      int files)
      throws IOException {
    recover(beforeCloseNs, hasList, hasFile);
    reconcile();
    assertThat(folder.resolve("payments")).isEmptyDirectory();
    scheme.ledger.confirmRestore();
    scheme.serve();
    scheme.serveAt("2026-12-23T13:00:00Z");
    assertThat(scheme.events).containsExactly("out-1-A pay_out_undecided");
    assertThat(reconcile()).isEqualTo(1);
    assertThat(text.toString())
        .containsPattern("A/EUR/out-1-A +99.75 +" + why + ".*bank order confirm");

    decide(command, name);
    serveLater();

    assertThat(reconcile()).as(text.toString()).isZero();
    assertThat(worthOfA()).isEqualTo(worth);
    assertThat(MemberFolders.visible(folder.resolve("payments"))).hasSize(files);
    scheme.sell("A", "B", 40_00);
    scheme.serveAt("2026-12-23T19:00:00Z");
    scheme.serveAt("2026-12-24T13:00:00Z");
    assertThat(scheme.events).endsWith("out-3-A 3990");
  }

  @Test
  void salesThatAreResentIntoAnotherWindowAreNotPaidAgain() throws IOException {
    loseTheSale();

    scheme.resell("A", "B", 100_00);
    settle(22);
    assertThat(run("bank", "order", "release", "--all")).isZero();
    scheme.ledger.approveAll();
    serveLater();

    assertThat(scheme.events).containsExactly("out-2-A pay_out_undecided");
    decide("withdraw", "out-2-A");
    assertThat(reconcile()).isZero();
    assertThat(worthOfA()).isEqualTo(500_00);
  }

  /** The bank's payment of window 1 is booked, and its sale is missing. */
  private void loseTheSale() throws IOException {
    recover(beforeSaleNs, /* hasList= */ true, /* hasFile= */ false);
    scheme.serve();
    decide("confirm", "out-1-A");
    scheme.ledger.confirmRestore();
  }

  /** Closes a window on a day of December, and settles it on the next. */
  private void settle(int day) throws IOException {
    scheme.serveAt("2026-12-%dT19:00:00Z".formatted(day));
    scheme.serveAt("2026-12-%dT13:00:00Z".formatted(day + 1));
  }

  @ParameterizedTest
  @CsvSource({
    "10000, withdraw, out-4-A 3990",
    "12000, withdraw, out-4-A 3990",
    "6000,  withdraw, out-4-A pay_out_undecided",
    "10000, release,  out-4-A pay_out_undecided",
  })
  void everyLaterWindowWaitsUntilTheForgottenPayOutIsSetOff(long sale, String command, String next)
      throws IOException {
    loseTheSale();
    settle(22);
    scheme.resell("A", "B", sale);
    settle(23);
    assertThat(scheme.events).containsExactly("out-3-A pay_out_undecided");

    decide(command, "out-3-A");
    serveLater();
    scheme.sell("A", "B", 40_00);
    scheme.serveAt("2026-12-24T19:00:00Z");
    scheme.serveAt("2026-12-28T13:00:00Z");

    assertThat(scheme.events).endsWith(next);
  }

  @Test
  void aNetThatALaterWindowTakesIsSetOffWithoutAPerson() throws IOException {
    loseTheSale();
    scheme.resell("A", "B", 100_00);
    scheme.serveAt("2026-12-22T19:00:00Z");
    scheme.sell("C", "A", 700_00);
    scheme.passTo(Instant.parse("2026-12-23T19:00:00Z"));
    scheme.serve();
    assertThat(scheme.withheld).extracting(part -> part.payment().amount()).containsExactly(99_75L);

    scheme.payIn("A", 198_25, "A/more");
    scheme.sell("A", "B", 40_00);
    scheme.serveAt("2026-12-24T19:00:00Z");
    scheme.serveAt("2026-12-28T13:00:00Z");

    assertThat(scheme.events).contains("out-4-A 3990");
  }

  @Test
  void aFileThatTheLedgerHasLostIsNotReportedAsARepeat() throws IOException {
    beforeSaleNs = scheme.ledger.newestNs();
    byte[] content = Samples.file("B", 1, List.of(scheme.sale("B", "A", 10_00)));
    String file = Files.write(folder.resolve("b.tcf"), content).toString();
    String[] submit = {
      "file",
      "import",
      file,
      "--keep-file",
      "--out",
      folder.resolve("out").toString(),
      "--card-keys",
      folder.resolve("keys.p12").toString(),
      "--new-card-keys"
    };
    run(submit);
    recover(beforeSaleNs, /* hasList= */ true, /* hasFile= */ true);

    run(submit);
    assertThat(text.toString()).contains("file B/1: 1 accepted");
    run(submit);
    assertThat(text.toString()).contains("sent again");
  }

  @Test
  void aFileIsNotWrittenAgainIfOnlyTheRecordOfItsEndIsLost() throws IOException {
    recover(scheme.ledger.newestNs() - 1, /* hasList= */ false, /* hasFile= */ false);
    scheme.ledger.confirmRestore();

    serveLater();

    assertThat(folder.resolve("payments")).isEmptyDirectory();
    assertThat(worthOfA()).isEqualTo(500_00);
  }

  @Test
  void aMissingKeyFileIsReplacedOnlyOnRequest() throws IOException {
    Path keys = folder.resolve("keys.p12");
    String file = Files.writeString(folder.resolve("a.tcf"), "").toString();
    String out = folder.resolve("out").toString();

    assertThat(run("file", "import", file, "--out", out, "--card-keys", keys.toString()))
        .isEqualTo(1);
    assertThat(text.toString()).contains("card_keys_missing");
    assertThat(keys).doesNotExist();

    run("file", "import", file, "--out", out, "--card-keys", keys.toString(), "--new-card-keys");
    assertThat(keys).exists();
  }
}
