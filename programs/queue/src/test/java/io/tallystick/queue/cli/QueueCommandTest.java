package io.tallystick.queue.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.options.Invocation;
import io.tallystick.options.grammar.CommandRunner;
import io.tallystick.program.cli.ManualScheduler;
import io.tallystick.program.cli.ProgramContext;
import io.tallystick.program.memory.InMemoryLedger;
import io.tallystick.queue.settle.chain.QueueCode;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Payments from entry to settlement, using banks' commands. */
class QueueCommandTest {
  private static final Instant NOW = Instant.ofEpochSecond(InMemoryLedger.BEGIN_NS / 1_000_000_000);

  @TempDir Path folder;
  private final InMemoryLedger ledger = InMemoryLedger.unsigned(QueueCode::isOurs);
  private final StringWriter text = new StringWriter();

  private int run(String line) {
    text.getBuffer().setLength(0);
    PrintWriter out = new PrintWriter(text, true);
    CommandRunner queue =
        QueueCommandLine.create(
            ManualScheduler.in(
                new ProgramContext(
                    new Invocation(out, out, Map.of("USER", "anna"), folder, () -> NOW),
                    any -> ledger)));
    return queue.execute(line.split(" "));
  }

  private void tells(String line, String answer) {
    assertThat(run(line)).as(text.toString()).isZero();
    assertThat(text.toString()).contains(answer);
  }

  private void refuses(String line, int exitCode, String answer) {
    assertThat(run(line)).as(line).isEqualTo(exitCode);
    assertThat(text.toString()).contains(answer);
  }

  private void fund() {
    run("pay-in B EUR 10 --reference 1");
    ledger.approveAll();
  }

  @Test
  void aPayOutThatEqualsOneOfTheLastFourDaysNeedsFurther() {
    fund();
    tells("pay-out B EUR 2 --reference first", "done");

    refuses("pay-out B EUR 2 --reference second", 1, "possible_duplicate");
    assertThat(text.toString()).contains("(first)", "--further");
    tells("pay-out B EUR 1 --reference smaller", "done");
    tells("pay-out B EUR 2 --reference second --further", "done");
    tells("pay-out B EUR 2 --reference first", "was done before");
    ledger.pass(Duration.ofDays(5));
    tells("pay-in B EUR 1 --reference 2", "waits");
    tells("pay-out B EUR 2 --reference later", "done");
    assertThat(ledger.net("pay:B:EUR")).isEqualTo(3_00);
  }

  @Test
  void bothPeopleSeeAnEqualPayOutThatIsUnderWay() {
    fund();
    ledger.guardImports();
    tells("pay-out B EUR 2 --reference first", "waits");
    refuses("pay-out B EUR 2 --reference second", 1, "possible_duplicate");
    ledger.approveAll();
    refuses("pay-out B EUR 2 --reference second", 1, "possible_duplicate");

    tells("pay-out B EUR 2 --reference second --further", "waits");
    tells("pay-out B EUR 2 --reference second", "waits");

    assertThat(ledger.awaitingApproval())
        .anySatisfy(row -> assertThat(row.note()).contains("Possible duplicate", "(first)"));
    assertThat(ledger.approveAll()).containsExactly("created");
    tells("serve", "approved and carried out");
    assertThat(ledger.net("pay:B:EUR")).isEqualTo(6_00);
  }

  @Test
  void anOldCopyOfTheLedgerPaysNothingUntilItIsRecovered() {
    fund();
    long copiedNs = ledger.newestNs();
    tells("pay-out B EUR 10 --reference first", "done");
    ledger.startOldCopy(copiedNs);

    run("serve");
    assertThat(text.toString()).contains("old copy");
    refuses("pay-out B EUR 10 --reference first", 1, "ledger_outdated");
    refuses("pay-out B EUR 9 --reference other --folder elsewhere", 1, "ledger_outdated");
    assertThat(ledger.net("pay:B:EUR")).isEqualTo(10_00);

    ledger.recover(ledger.newestNs(), 0);
    ledger.confirmRestore();
    tells("pay-out B EUR 9 --reference other", "done");
  }

  @Test
  void theServerDropsAPayOutThatAnOldCopyHasAsApproved() {
    fund();
    ledger.guardImports();
    run("pay-out B EUR 10 --reference first");
    ledger.approveAll();
    long copiedNs = ledger.newestNs();
    tells("serve", "approved and carried out");
    ledger.startOldCopy(copiedNs);

    tells("serve", "approved, but not carried out");

    assertThat(ledger.net("pay:B:EUR")).isEqualTo(10_00);
  }

  @Test
  void discardedPayOutsKeepTheirMoneyUntilTwoPeopleDecide() {
    run("pay-in B EUR 10 --reference 1");
    ledger.approveAll();
    long fundedNs = ledger.newestNs();
    tells("pay-out B EUR 4 --reference sent", "done");
    tells("pay-out B EUR 5 --reference unsent", "done");
    ledger.recover(fundedNs, Long.MAX_VALUE);
    ledger.confirmRestore();

    refuses("pay-out B EUR 4 --reference sent", 1, "pay_out_undecided");
    refuses("pay-out B EUR 2 --reference new", 1, "may already have paid B");
    refuses("reconcile", 1, "B/EUR/unsent");
    refuses("reconcile --paid snet", 1, "order_not_found");
    tells("reconcile --paid B/EUR/sent", "waits for a second person");
    tells("reconcile --unpaid unsent", "waits for a second person");
    ledger.approveAll();

    tells("reconcile", "No pay-out is undecided");
    tells("reconcile --paid sent", "was done before");
    tells("pay-out B EUR 4 --reference sent", "was done before");
    tells("pay-out B EUR 5 --reference unsent", "done: 5.00 EUR");
    assertThat(ledger.net("pay:B:EUR")).isEqualTo(1_00);
  }

  @Test
  void aDayAtTheQueue() throws IOException {
    tells("pay-in b eur 4 --reference 1", "waits for a second person");
    refuses("pay-in b eur 4 --reference 1 --fail-if-waiting", 4, "waits for a second person");
    ledger.approveAll();
    tells("pay-in B EUR 4 --reference 1", "was done before");
    tells("submit a b eur 10 --reference P1", "A/P1 waiting: 10.00 EUR to B, normal");
    tells("submit A B EUR 3 --reference P2 --priority high", "A/P2 waiting: 3.00 EUR to B, high");
    tells("hold a/P2", "A/P2 held");
    tells("submit B A EUR 6 --reference P3", "B/P3 waiting");
    tells("release A/P2", "A/P2 waiting");
    tells("run", "EUR: 3 (19.00) submitted, 2 (9.00) settled; waiting: normal 1 (10.00)");
    assertThat(text.toString().lines()).anyMatch(line -> line.startsWith("liquidity used "));
    tells("list A/P2 B/P3", "settled");
    tells("update A/P1 --priority urgent", "A/P1 waiting: 10.00 EUR to B, urgent");
    tells("list --currency EUR --bank A --json", "\"priority\" : \"urgent\"");
    tells("cancel A/P1", "A/P1 cancelled");
    tells("list", "no payment waits");
    tells("pay-out B EUR 1 --reference 1", "done: 1.00 EUR");
    Path page = folder.resolve("queue.html");
    tells("report EUR --out " + page, "The report is ");
    assertThat(page).content().contains("Delay against liquidity").contains("<polyline");
  }

  /** Thousands separators as saved by Excel in Germany. */
  @Test
  void pointsForThousandsNeedAWord() throws IOException {
    Path file = folder.resolve("thousands.csv");
    Files.writeString(file, "payer;reference;payee;currency;amount\nNORTH;1;SOUTH;EUR;250.000\n");
    refuses("import " + file, 1, "--decimal comma");
    tells("import " + file + " --decimal comma", "1 payments entered");
    tells("list NORTH/1", "250,000.00");
  }

  @Test
  void aFileIsReadAsItsOptionsSay() throws IOException {
    Path file = folder.resolve("colons.csv");
    Files.writeString(file, "payer:reference:payee:currency:amount\nA:1:B:EUR:2.50\n");
    refuses("import " + file, 1, "--separator");
    tells("import " + file + " --separator :", "1 payments entered");
    tells("list A/1", "2.50");
  }

  @Test
  void aFileIsEnteredWholeOrNotAtAll() throws IOException {
    Path file = folder.resolve("payments.csv");
    Files.writeString(
        file,
        "Payer;Reference;Payee;Currency;Amount;Priority\n"
            + "A;1;B;EUR;12,50;urgent\n"
            + "B;1;A;EUR;12,50;\n");
    tells("import " + file, "2 payments entered");
    tells("list A/1 B/1", "settled");
    tells("import " + file, "EUR: 0 (0.00) submitted");
    Files.writeString(
        file, "payer,reference,payee,currency,amount\nA,2,B,EUR,1.00\nA,3,A,EUR,1.00\n");
    refuses("import " + file, 1, "line 3: A cannot pay itself");
    refuses("list A/2", 1, "payment_not_found");
    Files.writeString(file, "payer,reference,payee,currency,amount\nA,2,B,EUR,\n");
    refuses("import " + file, 1, "line 2, amount \"\": a value is required");
    Files.writeString(
        file,
        "payer,reference,payee,currency,amount,not_before\nA,2,B,EUR,1,2100-01-01 09:00:00Z\n");
    tells("import " + file, "1 payments entered");
    tells("list A/2", "2100-01-01T09:00:00Z");
  }

  @Test
  void wrongUsageAndRefusalsSayWhatToDo() {
    refuses("submit A B EUR 1.234 --reference 1", 2, "at most 2 decimal places");
    refuses("submit A B EUR 1.000 --reference 1", 2, "1000 or 1.00");
    refuses("pay-in A EUR 1.000 --reference 1", 2, "1000 or 1.00");
    refuses("serve --rise 1.000", 2, "1000 or 1.00");
    refuses("submit A A EUR 1 --reference 1", 2, "A cannot pay itself");
    refuses("submit A B EUR 1 --reference 1 --priority soon", 2, "urgent, high or normal");
    refuses("submit A B EUR 1 --reference 1 --not-before noon", 2, "expected a time such as");
    refuses("submit A B EUR 1 --reference 1 --not-after 2027-01-04", 2, "2027-01-05T00:00:00Z");
    refuses("hold P1", 2, "the payer, a slash and its reference");
    refuses("hold A/P1", 1, "there is no payment A/P1");
    refuses("pay-out A EUR 1 --reference 1", 1, "A has insufficient funds");
    tells("submit A B EUR 1 --reference 1", "waiting");
    refuses("submit A B EUR 2 --reference 1", 1, "A/1 exists with different values");
    tells("cancel A/1", "cancelled");
    refuses("release A/1", 1, "A/1 is cancelled: it cannot be released any more");
  }
}
