package io.tallystick.cards.app.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tallystick.cards.scheme.file.Samples;
import io.tallystick.cards.scheme.ledger.Accounts;
import io.tallystick.cards.scheme.ledger.Code;
import io.tallystick.cards.scheme.table.TableSamples;
import io.tallystick.cards.settlement.bank.CardBank;
import io.tallystick.program.approval.ApprovedChanges;
import io.tallystick.program.cli.ChangeLog;
import io.tallystick.program.cli.ManualScheduler;
import io.tallystick.program.cli.ProgramContext;
import io.tallystick.program.cli.ServerLog;
import io.tallystick.program.event.ImportRequested.Subject;
import io.tallystick.program.ledger.Query;
import io.tallystick.program.ledger.WaitingRow;
import io.tallystick.program.memory.InMemoryLedger;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** If control has approvers, one person changes no table, and imports no member's file. */
class CardImportApprovalTest {
  @TempDir Path folder;
  @TempDir Path tables;
  private final InMemoryLedger ledger = InMemoryLedger.signed(Code::isOurs);
  private String text;

  @BeforeEach
  void loadTables() throws IOException {
    ledger.guardImports();
    Files.writeString(
        tables.resolve("members.csv"), "member,name,bic,currencies\n" + TableSamples.MEMBERS);
    Files.writeString(
        tables.resolve("bins.csv"), "from,to,member,product,country\n" + TableSamples.BINS);
    Files.writeString(tables.resolve("caps.csv"), TableSamples.CAPS_FILE);
    requested(fee(0));
    approve(fee(0));
  }

  private ProgramContext context(StringWriter written) {
    PrintWriter out = new PrintWriter(written);
    return new ProgramContext(
        out,
        out,
        any -> ledger,
        () -> Instant.ofEpochSecond(0, ledger.newestNs()),
        Map.of("TALLYSTICK_CARDS_PASSWORD", "secret"));
  }

  private int run(String line) {
    StringWriter written = new StringWriter();
    ProgramContext context = context(written);
    int exitCode = CardsCommandLine.create(ManualScheduler.in(context)).execute(line.split(" "));
    text = written.toString();
    return exitCode;
  }

  /** Runs a command that has to wait. Returns what the approver reads. */
  private String requested(String line) {
    assertThat(run(line)).as(line + ": " + text).isEqualTo(4);
    return ledger.awaitingApproval().stream().map(WaitingRow::note).collect(Collectors.joining());
  }

  private void approve(String line) {
    assertThat(ledger.approveAll()).containsExactly("created");
    assertThat(run(line)).as(line + ": " + text).isZero();
  }

  private String fee(int fixed) throws IOException {
    Files.writeString(
        tables.resolve("interchange.csv"), "currency,ppm,fixed\nEUR,0," + fixed + '\n');
    return "table import " + tables;
  }

  private String sale(String amount) throws IOException {
    Path file =
        Files.write(
            folder.resolve("a.tcf"), Samples.file("A", 1, List.of(Samples.sale(1, amount))));
    return "file import " + file + " --out " + folder.resolve("out") + keys();
  }

  private String keys() {
    return " --card-keys " + folder.resolve("keys.p12");
  }

  @Test
  void anApprovalOfATableCountsOnce() throws IOException {
    for (int fixed : List.of(77, 88, 77, 88)) {
      assertThat(requested(fee(fixed)))
          .contains("interchange (change ", "to " + fixed + " (0." + fixed + " EUR)")
          .doesNotContain("Table members");
      approve(fee(fixed));
      assertThat(text).contains("interchange: 1 row, loaded now");
    }
  }

  @Test
  void ofTwoApprovedRivalsOnlyTheFirstApplies() throws IOException {
    requested(fee(77));
    requested(fee(88));
    ledger.approveAll();
    run(fee(88));
    assertThat(requested(fee(77))).contains("fixed from 88 (0.88 EUR) to 77 (0.77 EUR)");
    approve(fee(77));
  }

  @Test
  void onlyTheApprovedFileClearsAndOnlyApprovedFeesApply() throws IOException {
    assertThat(requested(sale("1000"))).contains("A/1", "Debits of 10.00 EUR");
    assertThat(folder.resolve("a.tcf")).exists();
    ledger.approveAll();
    requested(sale("9000"));
    requested(fee(5_000_000));
    assertThat(ledger.net("pos:A:EUR")).isZero();
    assertThat(run(sale("1000"))).as(text).isZero();
    assertThat(ledger.net("pos:A:EUR")).isEqualTo(10_00);
  }

  @Test
  void aFileOfCardsWaitsEvenWithoutFunding() throws IOException {
    Path file =
        Files.writeString(
            folder.resolve("cards.csv"),
            "card,currency,expiry,amount,reference\n" + Samples.CARD + ",EUR,3001,0,\n");
    String line = "card import " + file + keys();
    assertThat(requested(line)).contains("expiry 2030-01").doesNotContain(Samples.CARD);
    approve(line);
    assertThat(text).contains("new cards: 1");
  }

  private String serve() {
    assertThat(run("serve --folder " + folder.resolve("cards") + keys())).as(text).isZero();
    return text;
  }

  private String shown(String table) {
    assertThat(run("table show " + table)).as(text).isZero();
    return text;
  }

  @Test
  void theServerLoadsTheApprovedTablesAndNotTheFolders() throws IOException {
    requested(fee(77) + " --by anna");
    fee(88);
    serve();
    assertThat(shown("interchange")).doesNotContain("77");
    ledger.approveAll();

    assertThat(serve()).containsOnlyOnce("approved and carried out");
    assertThat(shown("interchange")).contains(",77,");
    assertThat(ledger.latest(Query.of(Code.TABLE)).orElseThrow().note()).endsWith("by anna");
    assertThat(run(fee(77))).isZero();
    assertThat(serve()).doesNotContain("carried out");
  }

  @Test
  void theServerLoadsChangesOfOtherTablesButNoRival() throws IOException {
    requested(fee(77));
    requested(fee(88));
    Files.writeString(
        tables.resolve("caps.csv"),
        "member,currency,stop_at\nA,EUR,12345\nA,USD,none\nB,EUR,none\nB,USD,none\nC,EUR,none\n");
    requested(fee(0));
    ledger.approveAll();

    assertThat(serve()).containsOnlyOnce("alarm: approved, but not carried out");
    assertThat(shown("interchange")).contains(",77,");
    assertThat(shown("caps")).contains("12345");
    assertThat(ledger.waiting()).isEmpty();
  }

  @Test
  void aServerThatCrashesAtAnyStepLeavesTheTableLoadedOnce() throws IOException {
    for (int step = 0; step < 3; step++) {
      requested(fee(10 + step));
      ledger.approveAll();
      ApprovedChanges crashing =
          new ApprovedChanges(
              ledger,
              Map.of(Subject.CARD_TABLES, LoadCommand.approved(ledger, new CardBank())),
              new ChangeLog(new ServerLog(context(new StringWriter()), "cards", false)));
      ledger.loseAnswerAfter(step);
      assertThatThrownBy(crashing::run).isInstanceOf(InMemoryLedger.AnswerLostException.class);

      assertThat(serve()).doesNotContain("alarm: approved");
      assertThat(shown("interchange")).contains("," + (10 + step) + ',');
      assertThat(ledger.latest(Query.of(Code.TABLE)).orElseThrow().data().data32())
          .isEqualTo(2 + step);
    }
  }

  @Test
  void aPayOutWithoutANostroWaitsAndTheServerBooksIt() {
    run("member pay-in A EUR 100 --reference in-1");
    ledger.approveAll();
    String payOut = "member pay-out A EUR 30 --out " + folder.resolve("out") + " --reference ";
    assertThat(requested(payOut + "out-1 --fail-if-waiting")).contains("30.00");
    ledger.declineAll();
    requested(payOut + "out-2 --fail-if-waiting");
    serve();
    assertThat(ledger.net(Accounts.settlement("A", "EUR"))).isEqualTo(100_00);

    ledger.approveAll();
    serve();
    serve();
    assertThat(ledger.net(Accounts.settlement("A", "EUR"))).isEqualTo(70_00);
    assertThat(folder.resolve("cards/payments").toFile().list()).hasSize(1);
    run("bank order list");
    assertThat(text).contains("A/EUR/out-1", "not_approved").doesNotContain("out-2");
    assertThat(run(payOut + "out-2")).isZero();
    assertThat(text).contains("was done before");
  }
}
