package io.tallystick.fx.app.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tallystick.fx.app.event.FxEvents;
import io.tallystick.fx.app.kind.DeskBank;
import io.tallystick.fx.app.kind.DeskKind;
import io.tallystick.fx.app.kind.Desks;
import io.tallystick.fx.club.desk.ClubBank;
import io.tallystick.fx.club.desk.ClubDesk;
import io.tallystick.fx.trades.book.TradeId;
import io.tallystick.fx.trades.book.TradeMessage;
import io.tallystick.fx.trades.desk.Desk;
import io.tallystick.fx.trades.ledger.Accounts;
import io.tallystick.fx.trades.ledger.Code;
import io.tallystick.fx.trades.load.DeskRules;
import io.tallystick.fx.trades.report.Amounts;
import io.tallystick.nostro.payout.PayOutRunner;
import io.tallystick.program.cli.ManualScheduler;
import io.tallystick.program.cli.ProgramContext;
import io.tallystick.program.cli.ServerLog;
import io.tallystick.program.console.ConsolePage;
import io.tallystick.program.console.PressedButton;
import io.tallystick.program.console.ShownPage;
import io.tallystick.program.console.action.Action;
import io.tallystick.program.inbox.MemberFolders;
import io.tallystick.program.ledger.ForwardingLedger;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.memory.InMemoryLedger;
import io.tallystick.protocol.policy.Policy;
import io.tallystick.queue.settle.chain.QueueCode;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** D has bought 100 euros from A, and is short of 90 dollars after the close. */
class DefaultCommandsTest {
  @TempDir Path folder;
  private final InMemoryLedger ledger = InMemoryLedger.unsigned(Code::isOurs);
  private Instant now = Instant.parse("2026-11-10T12:00:00Z");
  private final List<String> warnings = new ArrayList<>();
  private String text;

  private Ledger withWarnings() {
    return new ForwardingLedger(ledger) {
      @Override
      public void warn(String message) {
        warnings.add(message);
      }
    };
  }

  private int run(String line) {
    StringWriter written = new StringWriter();
    PrintWriter out = new PrintWriter(written);
    ProgramContext context =
        ManualScheduler.in(
            new ProgramContext(out, out, options -> withWarnings(), () -> now, Map.of()));
    int exitCode =
        FxCommandLine.create(context)
            .execute((line + " --folder " + folder.resolve("fx")).split(" "));
    out.flush();
    text = written.toString().replaceAll("\\s+", " ");
    return exitCode;
  }

  private void approved(String line) {
    assertThat(run(line + " --fail-if-waiting")).as(text).isEqualTo(4);
    ledger.approveAll();
    assertThat(run(line)).as(text).isZero();
  }

  private List<ConsolePage> pages() {
    DeskFolder place = new DeskFolder(folder.resolve("fx"));
    return new FxPages(
            ledger,
            () -> InMemoryLedger.unsigned(QueueCode::isOurs),
            new DeskBank(new DeskOfFolder(place, () -> now)),
            place,
            () -> now)
        .all(DeskKind.CLUB);
  }

  private String page(String name) {
    return ShownPage.text(pages(), name);
  }

  private PressedButton button(String label) {
    return PressedButton.now(pages(), label);
  }

  private String press(PressedButton button) {
    return button.run(
        ledger,
        (watched, out, words) -> {
          ProgramContext context =
              new ProgramContext(out, out, options -> watched, () -> now, Map.of());
          return FxCommandLine.create(context).execute(words);
        });
  }

  private void pressAndCarryOut(PressedButton button, String... remarks) {
    press(button);
    String approved = FxEvents.read(ledger.awaitingApproval().get(0)).orElseThrow().text();
    // The clerk chooses a cover's terms in the dialog. For other orders, a remark has the rest.
    assertThat(String.join(" ", approved, String.join(" ", remarks).replace("EFFECT ", "")))
        .as("what the approver reads")
        .contains(button.effect());
    assertThat(PressedButton.remarks(pages())).containsExactly(remarks);
    ledger.approveAll();
    press(button("Carry it out"));
  }

  /** The command that the first page offers. */
  private String offered(String verb) {
    Matcher command = Pattern.compile("fx (" + verb + " .*?) --folder").matcher(page("now"));
    assertThat(command.find()).as(page("now")).isTrue();
    return command.group(1);
  }

  private void table(String name, String... lines) throws IOException {
    Files.writeString(
        Files.createDirectories(folder.resolve("tables")).resolve(name + ".csv"),
        String.join("\n", lines));
  }

  private void rates(String... more) throws IOException {
    table(
        "rates",
        "currency,usd_rate,haircut_ppm,valid_from",
        "EUR,1.1,50000,2026-01-01",
        String.join("\n", more));
  }

  @BeforeEach
  void closeWithAShortBank() throws IOException {
    table("members", "member,name,aggregate_limit_usd", "A,Alpha,0", "B,Beta,0", "D,Delta,1000");
    table("limits", "member,currency,short_limit", "D,USD,1000");
    table("currencies", "currency,cut_off,zone,instalments", "EUR,15:00,UTC,1", "USD,15:00,UTC,1");
    rates("EUR,0.8,50000,2026-11-12 18:00Z");
    approved("table import " + folder.resolve("tables"));
    Path trades =
        Files.writeString(
            folder.resolve("trades.csv"),
            """
            trade_id,party,counterparty,side,base,quote,base_amount,quote_amount,rate,trade_date,value_date
            1,D,A,buy,EUR,USD,100,110,1.1,2026-11-10,2026-11-12
            1,A,D,sell,EUR,USD,100,110,1.1,2026-11-10,2026-11-12
            """);
    run("trade import " + trades);
    now = Instant.parse("2026-11-12T17:00:00Z");
    approved("member pay-in A EUR 100 --reference in");
    approved("member pay-in D USD 20 --reference in");
    run("value-date open 2026-11-12");
    assertThat(run("value-date close 2026-11-12")).isOne();
    now = now.plusSeconds(3_600);
  }

  @Test
  void aStepWithEvidenceSucceedsAtOnceIfThePolicyAsksForNoApproval() {
    ledger.setPolicy(Policy.OPEN);
    assertThat(run("default suspend D")).as(text).isZero();

    // D's unsold euros are evidence for an approver.
    assertThat(run("default share-loss D USD")).as(text).isZero();

    assertThat(text).contains("D A USD 90.00");
  }

  @Test
  void aDeclinedStepIsRequestedAgainAndOnlyOneOfItsRequestsSettles() {
    run("default suspend D");
    ledger.declineAll();
    assertThat(run("default suspend D")).isEqualTo(1);
    assertThat(text).contains("request_declined", "--again");

    assertThat(run("default suspend D --again --fail-if-waiting")).as(text).isEqualTo(4);
    run("default suspend D --reference second");

    assertThat(ledger.waiting().stream().map(ledger::approve))
        .containsExactly("created", "exists_with_different_user_data_128");
  }

  @Test
  void aPayOutWhoseCommandEndedIsATaskUntilTheServerHasWrittenItsOrder() throws IOException {
    DeskFolder place = new DeskFolder(folder.resolve("fx"));
    Files.writeString(place.payments(), "a file in place of the folder");
    assertThat(run("member pay-out A USD 20 --reference out")).as(text).isNotZero();
    assertThat(run("member pay-out A USD 20000 --reference refused")).isEqualTo(1);
    assertThat(page("now")).containsOnlyOnce("lacks its order").contains("pay-out out of");
    Files.delete(place.payments());

    DeskRules rules = place.rules(ledger);
    ClubDesk open = Desks.club(Desks.open(ledger, rules, place.snapshot(), () -> now));
    PrintWriter out = new PrintWriter(new StringWriter());
    InstantSource later = () -> Instant.ofEpochSecond(61, ledger.newestNs());
    ServerLog log =
        new ServerLog(
            new ProgramContext(out, out, options -> ledger, later, Map.of()), "fx", false);
    PayOutRunner server =
        new PayOutRunner(
            ledger,
            new ClubBank(open),
            place.bank(),
            later,
            new DayLog(log, new Amounts(rules.scales())),
            "serve");
    server.finish();
    List<Path> written = MemberFolders.visible(place.payments());

    assertThat(written)
        .singleElement()
        .satisfies(one -> assertThat(one).content().contains(">20.00<"));
    assertThat(page("now")).doesNotContain("lacks its order");
    Files.delete(written.get(0));
    server.finish();
    assertThat(place.payments()).isEmptyDirectory();
  }

  @Test
  void theCommandsOnThePagesLeadFromTheShortCloseToTheReinstatement() {
    assertThat(page("now"))
        .contains(
            "kept open by a short bank", "D is short of 90.00 USD since the close of 2026-11-12");
    assertThat(page("defaults")).contains("A|110.00 USD|0.00 USD|90.00 USD|20.00 USD");
    run(offered("default suspend"));
    assertThat(page("now")).contains("awaits approval").doesNotContain("fx default suspend");
    ledger.approveAll();
    run("value-date settle");
    assertThat(page("banks")).contains("Suspended");
    assertThat(run(offered("value-date close"))).isZero();
    assertThat(text).contains("is closed", "D still owes USD 90.00");

    approved(offered("default cover"));
    assertThat(text).contains("done D is suspended, and owes USD 10.00");
    approved(offered("default share-loss"));
    assertThat(page("defaults"))
        .contains("D|A|10.00 USD|0.00 USD")
        .doesNotContain("fx default share-loss");
    run("schedule show");
    assertThat(text).containsPattern("A USD 2026-11-13 -10.00 0.00");

    approved("member pay-in D USD 10 --reference estate");
    run("default list --json");
    assertThat(text).contains("\"share\" : \"1000\", \"recovered\" : \"1000\"");
    approved(offered("default reinstate"));
    assertThat(page("defaults")).doesNotContain("Suspended", "Loss shares");
  }

  @Test
  void buttonsAloneLeadFromTheDefaultToThePayOutsAndNameWhoBearsIt() {
    pressAndCarryOut(button("Suspend D"), "EFFECT 90.00 USD becomes a debt.");
    press(
        button("Record a provider's USD")
            .with("bank", "B")
            .with("amount", "80")
            .with("reference", "p"));
    ledger.approveAll();
    pressAndCarryOut(button("Cover USD").with("provider", "B").with("amount", "80"));
    assertThat(button("Share the loss in USD").effect()).contains("A bears 10.00 USD");
    pressAndCarryOut(button("Share the loss in USD"), "EFFECT A bears 10.00 USD.");
    assertThat(page("now")).contains("D|USD|110.00 USD|20.00 USD|90.00 USD|||Defaulted");

    press(button("Record a pay-in of USD").with("amount", "4"));
    ledger.approveAll();
    run("value-date settle");
    pressAndCarryOut(button("Write off USD"), "EFFECT A loses 6.00 USD.");
    pressAndCarryOut(button("Reinstate D"));
    assertThat(page("now")).contains("D|USD|110.00 USD|24.00 USD|86.00 USD|||Defaulted");

    press(button("Close 2026-11-12"));
    press(button("Pay out EUR to B"));
    assertThat(ledger.net("ext:B:EUR")).isEqualTo(100_00);
    assertThat(page("now")).doesNotContain("pay-out B EUR");
  }

  @Test
  void anApprovedAdviceIsNotOfferedAgainAndTheServerBooksIt() throws IOException {
    approved("member pay-in D USD 90 --reference rest");
    assertThat(run("value-date close 2026-11-12")).as(text).isZero();
    ledger.guardImports();
    press(button("Pay out USD to A"));
    press(button("Pay out EUR to D"));
    ledger.approveAll();
    assertThat(page("now")).contains("is approved, but not paid").doesNotContain("can be paid out");

    assertThat(run("serve")).as(text).isZero();

    assertThat(MemberFolders.visible(folder.resolve("fx/payments"))).hasSize(2);
    assertThat(ledger.net("ext:A:USD")).isEqualTo(110_00);
    assertThat(page("now")).doesNotContain("is approved, but not paid", "can be paid out");
  }

  @Test
  void theButtonLeavesUnsoldBalancesOnlyIfItsBoxIsTicked() {
    approved("default suspend D");
    assertThat(button("Share the loss in USD").effect()).contains("still sell its 100.00 EUR");
    press(button("Share the loss in USD"));
    ledger.approveAll();
    run("value-date settle");

    assertThat(button("Write off USD").words()).doesNotContain("--leave-balances");
    assertThat(press(button("Write off USD").with("--leave-balances", "yes"))).contains("waits");
  }

  @Test
  void aValueDateWithoutHoursIsOpenedAndClosedByButtons() throws IOException {
    capture("5,A,B,buy,EUR,USD,10,11,1.1", "5,B,A,sell,EUR,USD,10,11,1.1");
    now = now.plusSeconds(86_400);
    press(button("Open 2026-11-13"));
    assertThat(page("now")).doesNotContain("close 2026-11-13");
    now = now.plusSeconds(3 * 86_400);
    assertThat(press(button("Close 2026-11-13"))).contains("is closed");
  }

  @Test
  void aCloseNamesItsUnmatchedTradesAndTheirRemedy() throws IOException {
    table("matching", "cut_off,zone", "23:59:59,UTC");
    assertThat(run("table import " + folder.resolve("tables"))).as(text).isZero();
    capture("5,A,B,buy,EUR,USD,10,11,1.1");
    now = now.plusSeconds(86_400);
    run("value-date open 2026-11-13");
    assertThat(page("now")).contains("Unless the banks correct or complete");
    assertThat(button("Close 2026-11-13").effect())
        .contains("1 unmatched trade can then no longer");
    press(button("Close 2026-11-13"));
    assertThat(page("now")).contains("2026-11-13 is closed. Unless the banks amend its trades");
  }

  @Test
  void aFurtherReferenceLeadsToItsTrade() throws IOException {
    capture("5,A,B,buy,EUR,USD,10,11,1.1");
    Path file =
        Files.writeString(folder.resolve("c.csv"), "trade_id,party,action,replaces\nc,A,cancel,5");
    assertThat(run("trade import " + file)).as(text).isZero();
    assertThat(run("trade show A/c")).isOne();
    assertThat(text).contains("A/c is a further reference of A/5");
  }

  private void capture(String... trades) throws IOException {
    String header = Files.readAllLines(folder.resolve("trades.csv")).get(0);
    String dates = ",2026-11-12,2026-11-13\n";
    Path file =
        Files.writeString(
            folder.resolve("more.csv"), header + '\n' + String.join(dates, trades) + dates);
    assertThat(run("trade import " + file)).as(text).isZero();
  }

  @Test
  void aRepeatedPayInOrCoverHasToBeConfirmedAndItsApproverIsWarned() {
    press(button("Record a pay-in of USD").with("amount", "5"));
    PressedButton again = button("Record a pay-in of USD").with("amount", "5");
    assertThatThrownBy(again::words).hasMessageContaining("5.00 USD awaits approval");
    ledger.approveAll();
    again = button("Record a pay-in of USD").with("amount", "5");
    assertThatThrownBy(again::words).hasMessageContaining("5.00 USD was booked");
    press(again.with(Action.IS_FURTHER, "yes"));
    assertThat(ledger.awaitingApproval())
        .anyMatch(row -> row.note().contains("Possible duplicate: the same amount"));
    ledger.expireAll();

    approved("default suspend D");
    pressAndCarryOut(button("Cover USD").with("amount", "8"));
    again = button("Cover USD").with("amount", "8");
    assertThatThrownBy(again::words).hasMessageContaining("8.00 USD was booked");
    press(again.with(Action.IS_FURTHER, "yes"));
    assertThat(ledger.awaitingApproval())
        .anyMatch(row -> row.note().contains("Possible duplicate: a cover"));
    assertThatThrownBy(button("Record a pay-in of USD").with("amount", "20")::words)
        .hasMessageContaining("20.00 USD was booked");
  }

  @Test
  void aRequestThatWaitsCollectsNoDebt() {
    approved("default suspend D");
    run("default cover D USD 80 --provider A --pair EURUSD --fx-rate 0.8 --reference c");
    ledger.approveAll();
    run("default share-loss D USD");
    assertThat(text).contains("waits for a second person");
    assertThat(ledger.net(Accounts.debt("D", "USD"))).isEqualTo(-90_00);
    ledger.approveAll();
    assertThat(run("default share-loss D USD")).isZero();
    assertThat(ledger.net(Accounts.debt("D", "USD"))).isZero();
  }

  @Test
  void anOrderThatWouldLapseIsNotOfferedForApproval() {
    approved("default suspend D");
    run("default cover D USD 80 --provider A --pair EURUSD --fx-rate 0.8 --reference c");
    assertThat(PressedButton.remarks(pages())).isEmpty();
    ledger.hold("fx:D:EUR", 1);
    assertThat(PressedButton.remarks(pages()))
        .singleElement()
        .asString()
        .startsWith("STALE It would lapse now: D has only EUR 99.99");
  }

  @Test
  void unmatchedTradesAreMatchedAmendedAndCancelledByButtons() throws IOException {
    capture(
        "7,A,B,buy,EUR,USD,100,110.00,1.1",
        "8,B,A,sell,EUR,USD,100,110.01,1.1",
        "9,A,B,buy,EUR,USD,5000,5500,1.1");
    press(button("Cancel A/9"));
    Desk desk =
        Desks.open(
            ledger,
            new DeskFolder(folder.resolve("fx")).rules(ledger, new PrintWriter(new StringWriter())),
            folder.resolve("snapshot"),
            () -> now);
    TradeMessage decidedEarlier =
        desk.find(TradeId.ofLabel("B/8"))
            .orElseThrow()
            .trade()
            .amendmentLike(desk.find(TradeId.ofLabel("A/7")).orElseThrow().trade());
    assertThat(press(button("Amend A/7"))).contains("MATCHED");

    assertThat(desk.apply(List.of(decidedEarlier)).get(0).refusal().orElseThrow().code())
        .isEqualTo("trade_not_alleged");
    assertThat(page("now")).doesNotContain("without a match");

    Files.writeString(
        folder.resolve("utis.csv"),
        """
        trade_id,party,counterparty,side,base,quote,base_amount,quote_amount,rate,trade_date,value_date,uti
        10,A,B,buy,EUR,USD,300,330,1.1,2026-11-12,2026-11-13,529900T8BM49AURSDO55A1
        11,B,A,sell,EUR,USD,300,330,1.1,2026-11-12,2026-11-13,529900T8BM49AURSDO55B2
        """);
    assertThat(run("trade import " + folder.resolve("utis.csv"))).as(text).isZero();
    assertThat(press(button("Match with B/11"))).contains("MATCHED");
  }

  @Test
  void settleReportsTheOrdersThatItCarriesOutAndThoseThatLapse() {
    run("default suspend D");
    ledger.approveAll();
    run("value-date settle");
    assertThat(text).contains("carried out: suspend D as order 1");

    run("default cover D USD 80 --provider A --pair EURUSD --fx-rate 0.8 --reference c");
    run("default cover D USD 70 --provider A --pair EURUSD --fx-rate 0.8 --reference d");
    ledger.approveAll();
    run("value-date settle --json");
    assertThat(text).contains("\"outcome\" : \"done\"", "\"cause\" : \"cover_exceeds_debt\"");
    assertThat(warnings).singleElement().asString().startsWith("order_lapsed: \"cover D USD");

    approved("default share-loss D USD");
    approved(offered("default write-off"));
    assertThat(text).contains("D A USD 10.00 0.00 10.00", "fx default reinstate D");
  }

  @Test
  void aBankWithADebtOrAClaimStaysInTheTables() throws IOException {
    approved("default suspend D");
    table("limits", "member,currency,short_limit");
    approved("table import " + folder.resolve("tables"));
    approved("default cover D USD 80 --provider A --pair EURUSD --fx-rate 0.8 --reference c");
    table("members", "member,name,aggregate_limit_usd", "A,Alpha,0", "B,Beta,0");
    assertThat(run("table import " + folder.resolve("tables"))).isOne();
    assertThat(text).contains("row_needed", "fx-owes:D:USD");

    approved("default share-loss D USD");
    now = now.plusSeconds(86_400);
    run("value-date open 2026-11-13");
    assertThat(run("value-date close 2026-11-13")).isZero();
    assertThat(run("member pay-out A USD 20 --reference out")).as(text).isZero();
    assertThat(run("member pay-out A EUR 100 --reference out")).as(text).isZero();
    table("members", "member,name,aggregate_limit_usd", "B,Beta,0", "D,Delta,1000");
    assertThat(run("table import " + folder.resolve("tables"))).isOne();
    assertThat(text).contains("it may recover its share of the loss from D");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          default suspend X                                                             | 1 | member_unknown
          default suspend A --reference a,b                                             | 1 | reference_malformed
          default share-loss D EUR                                                      | 1 | nothing_owed
          default share-loss D CHF                                                      | 1 | currencies.csv
          default cover D USD 81 --provider A --pair EUR/USD --fx-rate 0.8 --reference c   | 1 | worth USD 80.00
          default cover D USD 10 --provider A --pair USD/EUR --fx-rate 0.8 --reference c   | 1 | the table's 1.25
          default cover D USD 10 --provider A --pair EUR/USD --fx-rate 0 --reference c     | 2 | not a rate above 0
          default cover D USD 10 --provider A --pair USD --fx-rate 0.8 --reference c       | 2 | such as EUR/USD
          """)
  void refusalsNameTheirCauseAndAskNoSecondPerson(String line, int exitCode, String cause) {
    approved("default suspend D");
    assertThat(run(line)).as(text).isEqualTo(exitCode);
    assertThat(text).contains(cause);
    assertThat(ledger.awaitingApproval()).isEmpty();
  }
}
