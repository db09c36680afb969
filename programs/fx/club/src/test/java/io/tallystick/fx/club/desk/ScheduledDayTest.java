package io.tallystick.fx.club.desk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tallystick.base.TallystickException;
import io.tallystick.fx.club.day.DayClose;
import io.tallystick.fx.club.defaults.Payable;
import io.tallystick.fx.club.report.DefaultsView;
import io.tallystick.fx.club.scheduled.CloseRecords;
import io.tallystick.fx.club.scheduled.DayContext;
import io.tallystick.fx.club.scheduled.DayEvents;
import io.tallystick.fx.club.scheduled.ScheduledDay;
import io.tallystick.fx.trades.book.References;
import io.tallystick.fx.trades.book.Side;
import io.tallystick.fx.trades.book.Terms;
import io.tallystick.fx.trades.book.Tolerance;
import io.tallystick.fx.trades.book.Trade;
import io.tallystick.fx.trades.book.TradeState;
import io.tallystick.fx.trades.calendar.CutOff;
import io.tallystick.fx.trades.calendar.DayHours;
import io.tallystick.fx.trades.ledger.Accounts;
import io.tallystick.fx.trades.ledger.Ids;
import io.tallystick.fx.trades.load.DeskRules;
import io.tallystick.fx.trades.load.DeskTables;
import io.tallystick.fx.trades.load.Instalments;
import io.tallystick.fx.trades.report.Amounts;
import io.tallystick.nostro.desk.Booker;
import io.tallystick.nostro.money.BankTables;
import io.tallystick.nostro.money.MemberMoney;
import io.tallystick.nostro.order.PayOut;
import io.tallystick.nostro.orderbook.ForgottenDecisions;
import io.tallystick.nostro.orderbook.OrderBook;
import io.tallystick.nostro.payout.PayOutFolders;
import io.tallystick.nostro.payout.PayOuts;
import io.tallystick.nostro.table.Instruction;
import io.tallystick.nostro.table.Nostro;
import io.tallystick.program.cli.Attempts;
import io.tallystick.program.cli.Failures;
import io.tallystick.program.event.standing.DefaultOrder;
import io.tallystick.program.file.OrderNotWritten;
import io.tallystick.program.forgotten.ForgottenPayOuts;
import io.tallystick.program.ledger.AccountDraft;
import io.tallystick.program.ledger.AccountKind;
import io.tallystick.program.ledger.Codes;
import io.tallystick.program.ledger.Movement;
import io.tallystick.program.ledger.Posting;
import io.tallystick.program.ledger.Reserves;
import io.tallystick.program.ledger.Settled;
import io.tallystick.program.memory.InMemoryLedger;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A day from 05:00 to 17:00 in UTC, with euro instalments at 08:00, 09:00 and 10:00. */
class ScheduledDayTest extends DeskCase implements DayEvents {
  private static final String TRADE = "A/1 buys EUR 10000 from B for USD 11000";

  private final List<String> events = new ArrayList<>();
  private BankTables banks = Samples.rules("A: all 0", "B: all 0").banks();
  private Attempts.Work bankFiles = () -> {};
  private DeskRules rules;
  private ScheduledDay day;
  private ClubDesk opened;

  @BeforeEach
  void start() {
    DeskRules plain = Samples.rules("A: all 0", "B: EUR 5000, all 90000");
    Map<String, Instalments> instalments = new HashMap<>(plain.tables().instalments());
    instalments.put(
        "EUR",
        instalments
            .get("EUR")
            .dueAt(
                Stream.of(8, 9, 10)
                    .map(hour -> new CutOff(LocalTime.of(hour, 0), ZoneOffset.UTC))
                    .toList()));
    rules =
        new DeskRules(
            new DeskTables(
                plain.tables().members(),
                plain.tables().cutOffs(),
                instalments,
                plain.tables().rates(),
                Tolerance.NONE),
            plain.calendars(),
            plain.scales(),
            plain.matching(),
            plain.versions(),
            banks,
            Optional.of(new DayHours(LocalTime.of(5, 0), LocalTime.of(17, 0), ZoneOffset.UTC)),
            List.of());
    desk = Clubs.open(ledger, rules, folder.resolve("desk"), () -> now);
    opened = desk;
    day =
        new ScheduledDay(
            new DayContext(
                ledger,
                desk,
                new ClubBank(desk),
                () -> now,
                new DayContext.Folders(folder.resolve("bank"), folder.resolve("reports")),
                "test",
                this),
            () -> bankFiles.run());
  }

  /** Runs a round at a time of the value date. Returns its events. */
  private List<String> at(String time) throws IOException {
    now = Samples.VALUE_DATE.atTime(LocalTime.parse(time)).toInstant(ZoneOffset.UTC);
    return round();
  }

  private List<String> round() throws IOException {
    events.clear();
    desk.settle();
    day.finishPayOuts();
    day.run(now);
    return List.copyOf(events);
  }

  private void payManually(PayOut payOut) throws IOException {
    PayOutFolders folders = PayOutFolders.ofBank(folder.resolve("bank"));
    new PayOuts(ledger, new ClubBank(opened), banks, folders, Booker.OPERATOR).pay(payOut, "anna");
  }

  private void fund() {
    payIn("A", "USD", 11_000);
    payIn("B", "EUR", 10_000);
  }

  @Test
  void theCloseWaitsWithOneAlarmWhileATradeLacksADisputedCredit() throws IOException {
    capture(TRADE);
    fund();
    String reserve = Reserves.FX.account(Accounts.balance("A", "USD"));
    Movement disputed = new Movement(Reserves.FX.total("USD"), reserve, 1_00, "USD");
    ledger.open(
        Stream.of(disputed.debit(), reserve)
            .map(
                name ->
                    new AccountDraft(name, "USD", AccountKind.DESK_BANKS.code(), Set.of("history")))
            .toList());
    ledger.submit(List.of(Posting.of(new Ids().of("reserved"), Codes.BANK_MONEY, disputed))).join();

    at("17:00");
    assertThat(at("17:00:03")).singleElement().asString().startsWith("credit_disputed");
    assertThat(at("17:01")).isEmpty();

    ledger
        .submit(List.of(Posting.of(new Ids().of("released"), Codes.BANK_MONEY, disputed.back())))
        .join();
    assertThat(at("17:02")).contains("closed, 0 failed");
  }

  @Test
  void afterARecoveryTheCloseWaitsUntilResentTradesAreAdmittedAndPayOutsResume()
      throws IOException {
    fund();
    ledger.recover(ledger.newestNs(), 0);
    start();

    at("17:00");
    at("17:01");
    assertThat(desk.openDays()).containsExactly(Samples.VALUE_DATE);
    capture(TRADE);
    desk.lateTrades().admit(Set.of());
    ledger.approveAll();
    ledger.confirmRestore();

    at("17:02");
    assertThat(at("17:03")).contains("closed, 0 failed");
    assertThat(desk.book().state(id("A/1"))).contains(TradeState.SETTLED);
  }

  @Test
  void aDayOpensClosesReportsAndPaysWhatTheNextSettlementDayDoesNotNeed() throws IOException {
    capture(TRADE);
    Trade sale = Samples.trade("A/2 sells EUR 3000 to B for USD 3300");
    Terms terms = sale.terms();
    Trade later =
        new Trade(
            sale.id(),
            "B",
            Side.SELL,
            new Terms(
                terms.pair(),
                3000,
                3300,
                terms.rate(),
                terms.tradeDate(),
                terms.valueDate().plusDays(1)),
            References.NONE);
    Trade farLeg = Samples.later(Samples.trade("A/3 sells EUR 5000 to B for USD 5500"), 4);
    desk.capture(List.of(later, Samples.mirrored(later), farLeg, Samples.mirrored(farLeg)));

    assertThat(at("04:59")).isEmpty();
    assertThat(at("05:00")).containsExactly("opened 2026-11-12");
    // The funding is in a file that only the close loads.
    bankFiles = this::fund;
    now = now.plus(Duration.ofHours(12));
    assertThat(round())
        .as("files may still be arriving")
        .allMatch(event -> event.startsWith("instalment_late"));
    assertThat(at("17:00:03"))
        .containsExactly(
            "closed, 0 failed",
            "report 2026-11-12.html",
            "kept back from A: EUR 30.00, which it owes by 2026-11-13",
            "kept back from B: USD 33.00, which it owes by 2026-11-13",
            "day-2026-11-12-A EUR 7000",
            "day-2026-11-12-B USD 7700");
    assertThat(desk.schedule().dues())
        .filteredOn(due -> due.amount() > 0)
        .extracting(due -> due.position().valueDate())
        .containsOnly(farLeg.terms().valueDate());

    assertThat(ledger.find(new Ids().of("day/2026-11-12/due/0/0")).map(Settled::note))
        .as("the id and note of earlier releases, whose pay-outs are not fixed again")
        .contains("due A EUR 7000 B USD 7700");
    assertThat(folder.resolve("reports/2026-11-12.html"))
        .content()
        .containsSubsequence("Kept back", "<td>A</td><td>EUR</td><td>30.00<", "<td>33.00<");
    payIn("A", "JPY", 500);
    start();
    assertThat(at("17:05")).as("after a restart").isEmpty();
    assertThat(folder.resolve("payments").toFile().list()).hasSize(2);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void afterARecoveryADaysPayOutsWaitAndTheNextCloseLeavesTheirMoney(boolean hasList)
      throws IOException {
    capture(TRADE);
    fund();
    at("17:00");
    long beforeCloseNs = ledger.newestNs();
    assertThat(at("17:00:03")).endsWith("day-2026-11-12-A EUR 10000", "day-2026-11-12-B USD 11000");
    ledger.recover(beforeCloseNs, hasList ? Long.MAX_VALUE : 0);
    ledger.confirmRestore();
    start();

    at("17:01");
    assertThat(at("17:02")).filteredOn(event -> event.contains("waits for a person")).hasSize(2);
    ClubBank program = new ClubBank(desk);
    MemberMoney money = program.money(ledger);
    ForgottenPayOuts forgotten = OrderBook.of(money).forgotten().payOuts();
    forgotten.update();
    assertThat(forgotten.undecided())
        .extracting(one -> one.terms().key() + ' ' + one.terms().amount())
        .containsExactly("A/EUR/day-2026-11-12-A 10000", "B/USD/day-2026-11-12-B 11000");
    new ForgottenDecisions(money, banks).confirm(forgotten.undecided().get(0));
    ledger.approveAll();
    program.collectDebts(ledger);
    assertThat(at("17:03")).isEmpty();

    now = now.plus(Duration.ofDays(1));
    round();
    now = now.plusSeconds(5);
    assertThat(round()).containsExactly("closed, 0 failed");
    assertThat(List.of(balance("A", "EUR"), balance("B", "USD"))).containsExactly(0L, 11_000L);
  }

  @Test
  void aForgottenPayOutCountsAgainstTradesThatAreResentForALaterValueDate() throws IOException {
    fund();
    long beforeTradeNs = ledger.newestNs();
    capture(TRADE);
    at("17:00");
    assertThat(at("17:00:03")).contains("day-2026-11-12-A EUR 10000");
    ledger.recover(beforeTradeNs, Long.MAX_VALUE);
    ledger.confirmRestore();
    start();
    MemberMoney money = new ClubBank(opened).money(ledger);
    ForgottenPayOuts forgotten = OrderBook.of(money).forgotten().payOuts();
    forgotten.update();
    // B's stays undecided.
    new ForgottenDecisions(money, banks).confirm(forgotten.undecided().get(0));
    ledger.approveAll();
    Trade resent = Samples.later(Samples.trade(TRADE), 1);
    desk.capture(List.of(resent, Samples.mirrored(resent)));

    now = now.plus(Duration.ofDays(1)).minusSeconds(60);
    round();
    now = now.plusSeconds(60);
    round();
    now = now.plusSeconds(5);

    assertThat(round()).containsExactly("closed, 0 failed", "report 2026-11-13.html");
    assertThat(List.of(balance("A", "EUR"), balance("B", "USD"))).containsExactly(0L, 11_000L);
  }

  @Test
  void aCloseThatIsOverFifteenMinutesLateWaitsForAnOperator() throws IOException {
    capture(TRADE, "A/2 buys JPY 900000 from B for USD 600000");
    fund();
    at("05:00");
    assertThat(at("17:15:01")).singleElement().asString().startsWith("close_overdue");
    assertThat(at("17:30")).isEmpty();
    assertThat(desk.book().state(id("A/2"))).contains(TradeState.MATCHED);

    desk.closeDay(Samples.VALUE_DATE);
    assertThat(round())
        .containsExactly(
            "report 2026-11-12.html", "day-2026-11-12-A EUR 10000", "day-2026-11-12-B USD 11000");
  }

  @Test
  void aDateThatIsOpenedAndClosedWhileNoServerRunsIsReportedAndPaidOut() throws IOException {
    capture(TRADE);
    fund();
    settleDay();
    new CloseRecords(ledger).close(opened, Samples.VALUE_DATE);
    assertThat(at("17:02"))
        .containsExactly(
            "report 2026-11-12.html", "day-2026-11-12-A EUR 10000", "day-2026-11-12-B USD 11000");
  }

  @Test
  void aShortBankIsPaidOnlyUntilAnInstalmentIsLate() throws IOException {
    desk.setLimits();
    ledger.approveAll();
    desk.setLimits();
    capture(TRADE);
    payIn("A", "USD", 11_000);
    payIn("B", "EUR", 6_000);
    at("05:00");
    at("09:00");
    assertThat(outcome(() -> desk.payOut(Samples.payment("B", "USD", 1, "a")))).isEqualTo("DONE");
    at("09:01");
    assertThat(outcome(() -> desk.payOut(Samples.payment("B", "USD", 1, "b"))))
        .isEqualTo("bank_short");
  }

  @Test
  void noTradeFailsWhileBankFilesCannotBeLoaded() throws IOException {
    capture(TRADE);
    at("17:00");
    bankFiles =
        () -> {
          throw new IOException("unreadable");
        };
    assertThatThrownBy(() -> at("17:00:03")).hasMessage("unreadable");
    assertThat(desk.book().state(id("A/1"))).contains(TradeState.MATCHED);

    bankFiles = () -> {};
    assertThat(at("17:01")).contains("closed, 1 failed");
  }

  /** B's trade settles on its short limit, and B stays short of 40 euros. */
  private void fundInPart() throws IOException {
    desk.setLimits();
    ledger.approveAll();
    desk.setLimits();
    capture(TRADE);
    payIn("A", "USD", 11_000);
    payIn("B", "EUR", 6_000);
    at("17:00");
  }

  @Test
  void aShortBankKeepsTheDateOpenAndIsPaidNothingWhileTheOthersArePaid() throws IOException {
    fundInPart();
    assertThat(at("17:00:03"))
        .containsExactly(
            "bank_short value date 2026-11-12 stays open: B is short and has to pay in EUR 40.00; see ./tallystick fx default list",
            "currency_short pay-outs of value date 2026-11-12 are shared in proportion: EUR 40.00 stays on the banks' balances",
            "day-2026-11-12-A EUR 6000");
    assertThat(at("18:00")).as("the close is not overdue").isEmpty();

    payIn("B", "EUR", 4_000);
    assertThat(at("18:01"))
        .containsExactly(
            "closed, 0 failed",
            "report 2026-11-12.html",
            "rest-2026-11-12-A EUR 4000",
            "rest-2026-11-12-B USD 11000");
    start();
    assertThat(at("18:02")).as("after a restart").isEmpty();
  }

  @Test
  void aLaterDateClosesAsUsualAndAnApprovedSuspensionClosesTheEarlierOne() throws IOException {
    fundInPart();
    at("17:00:03");
    payIn("A", "JPY", 500);
    now = now.plus(Duration.ofDays(1));
    assertThat(round()).containsExactly("opened 2026-11-13");
    now = now.plusSeconds(5);
    assertThat(round())
        .filteredOn(event -> !event.startsWith("currency_short pay-outs of value date 2026-11-13"))
        .containsExactly("closed, 0 failed", "day-2026-11-13-A JPY 500");
    assertThat(desk.openDays()).containsExactly(Samples.VALUE_DATE);

    desk.defaults().suspend("B", "");
    ledger.approveAll();
    now = now.plusSeconds(5);
    assertThat(round())
        .containsExactly("suspend B as order 1", "closed, 0 failed", "report 2026-11-12.html");
    assertThat(desk.openDays()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 2, 3, 4, 5, 6})
  void aServerThatIsKilledWhileABankIsShortWritesEveryOrder(int requests) throws IOException {
    fundInPart();
    ledger.loseAnswerAfter(requests);
    assertThatThrownBy(() -> at("17:00:03")).isInstanceOf(InMemoryLedger.AnswerLostException.class);
    start();
    boolean wasPaid = balance("A", "EUR") < 10_000;
    payIn("B", "EUR", 4_000);
    desk.closeDay(Samples.VALUE_DATE);
    now = Instant.ofEpochSecond(0, ledger.newestNs()).plusSeconds(61);
    round();

    assertThat(List.of(balance("A", "EUR"), balance("B", "USD"))).containsOnly(0L);
    assertThat(folder.resolve("payments").toFile().list()).hasSize(wasPaid ? 3 : 2);
  }

  @Test
  void eachLateInstalmentRaisesOneAlarm() throws IOException {
    capture(TRADE);
    payIn("B", "EUR", 4_000);
    at("05:00");
    assertThat(desk.schedule().instalments(desk.schedule().dues().get(2)))
        .containsExactly(0L, 2_700L, 3_300L);
    assertThat(at("09:00")).isEmpty();
    assertThat(at("09:01"))
        .containsExactly(
            "instalment_late B is late: EUR 27.00 of instalment 2 for value date 2026-11-12 was due at 2026-11-12T09:00:00Z");
    payIn("B", "EUR", 100);
    assertThat(at("09:02")).isEmpty();
  }

  @Test
  void payOutsThroughANostroWaitForApprovalUntilTheNextCloseReplacesThem() throws IOException {
    Nostro euros =
        new Nostro(
            "EUR-1",
            "EUR",
            Nostro.Use.FX,
            "DEUTDEFF",
            "DE89370400440532013000",
            "TALYDEFF",
            "swift.cbprplus.04",
            ZoneOffset.UTC,
            Samples.VALUE_DATE,
            1_000_000);
    banks =
        new BankTables(
            List.of(euros),
            List.of(new Instruction("A", "EUR", "AAAAATWW", "", "AT611904300234573201")),
            banks.members());
    start();
    capture(TRADE);
    fund();
    at("17:00");
    Path arriving =
        Files.createFile(Files.createDirectories(folder.resolve("bank/in")).resolve("camt.xml"));
    assertThat(at("17:00:03")).as("while a bank's file is not loaded").isEmpty();
    Files.delete(arriving);
    assertThat(at("17:01")).endsWith("day-2026-11-12-A waits", "day-2026-11-12-B USD 11000");
    assertThat(balance("A", "EUR")).isEqualTo(10_000);

    now = now.plus(Duration.ofDays(1));
    round();
    now = now.plusSeconds(5);
    assertThat(round())
        .containsExactly(
            "closed, 0 failed", "day-2026-11-12-A withdrawn", "day-2026-11-13-A waits");
    ledger.approveAll();
    assertThat(round()).containsExactly("day-2026-11-13-A EUR 10000");
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 2, 3, 4, 5})
  void aServerThatIsKilledAfterAnyRequestPaysEachBalanceOnce(int requests) throws IOException {
    capture(TRADE);
    fund();
    at("05:00");
    at("17:00");
    ledger.loseAnswerAfter(requests);
    assertThatThrownBy(() -> at("17:00:03")).isInstanceOf(InMemoryLedger.AnswerLostException.class);

    start();
    // The in-memory ledger's clock is ahead, and an order is left to its writer for a minute.
    now = Instant.ofEpochSecond(0, ledger.newestNs()).plusSeconds(61);
    round();
    assertThat(List.of(balance("A", "EUR"), balance("B", "USD"))).containsOnly(0L);
    assertThat(folder.resolve("payments").toFile().list()).hasSize(2);
    assertThat(folder.resolve("reports/2026-11-12.html")).exists();
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 2, 3, 4, 5})
  void aServerThatIsKilledUntilTheNextCloseWritesEveryOrder(int requests) throws IOException {
    capture(TRADE);
    fund();
    at("05:00");
    at("17:00");
    ledger.loseAnswerAfter(requests);
    assertThatThrownBy(() -> at("17:00:03")).isInstanceOf(InMemoryLedger.AnswerLostException.class);

    start();
    now = now.plus(Duration.ofDays(1)).minusSeconds(3);
    desk.closeDay(Samples.VALUE_DATE);
    round();
    now = now.plusSeconds(3);
    assertThat(round()).contains("closed, 0 failed");
    now = Instant.ofEpochSecond(0, ledger.newestNs()).plusSeconds(61);
    round();
    assertThat(List.of(balance("A", "EUR"), balance("B", "USD"))).containsOnly(0L);
    assertThat(folder.resolve("payments").toFile().list()).hasSize(2);
  }

  @Test
  void aPayOutWhoseFileCannotBeWrittenRaisesOneAlarmAndIsWrittenLater() throws IOException {
    capture(TRADE);
    fund();
    at("05:00");
    at("17:00");
    Path obstacle = Files.writeString(folder.resolve("payments"), "");
    assertThatThrownBy(() -> at("17:00:03")).isInstanceOf(OrderNotWritten.class);
    assertThat(events)
        .filteredOn(event -> event.startsWith("pay_out_refused"))
        .singleElement()
        .asString()
        .contains("day-2026-11-12-A of EUR 100.00 waits for its file");

    now = Instant.ofEpochSecond(0, ledger.newestNs()).plusSeconds(61);
    assertThatThrownBy(this::round).isInstanceOf(OrderNotWritten.class);
    assertThat(events).noneMatch(event -> event.startsWith("pay_out_refused"));

    Files.delete(obstacle);
    round();
    assertThat(folder.resolve("payments").toFile().list()).hasSize(2);
  }

  @Test
  void aRestartedServerNamesEveryBookedPayOutThatLacksItsFile() throws IOException {
    capture(TRADE);
    fund();
    at("05:00");
    at("17:00");
    Files.writeString(folder.resolve("payments"), "");
    assertThatThrownBy(() -> at("17:00:03")).isInstanceOf(OrderNotWritten.class);
    now = Instant.ofEpochSecond(0, ledger.newestNs()).plusSeconds(10);
    assertThatThrownBy(this::round).isInstanceOf(OrderNotWritten.class);
    assertThat(balance("B", "USD")).as("the server books no further one").isEqualTo(11_000);
    assertThatThrownBy(() -> payManually(new PayOut("B", "USD", 11_000, "day-2026-11-12-B")))
        .isInstanceOf(OrderNotWritten.class);
    assertThat(List.of(balance("A", "EUR"), balance("B", "USD"))).containsOnly(0L);

    start();
    now = Instant.ofEpochSecond(0, ledger.newestNs()).plusSeconds(61);
    assertThatThrownBy(this::round).isInstanceOf(OrderNotWritten.class);

    assertThat(events)
        .filteredOn(event -> event.startsWith("pay_out_refused"))
        .satisfiesExactly(
            first -> assertThat(first).contains("day-2026-11-12-A of EUR 100.00 waits"),
            second -> assertThat(second).contains("day-2026-11-12-B of USD 110.00 waits"));
  }

  @Test
  void aManualPayOutWhoseFileCannotBeWrittenRaisesOneAlarm() throws IOException {
    fund();
    Path obstacle = Files.writeString(folder.resolve("payments"), "");
    assertThatThrownBy(() -> payManually(new PayOut("A", "USD", 1_000, "out-1")))
        .isInstanceOf(OrderNotWritten.class);
    now = Instant.ofEpochSecond(0, ledger.newestNs()).plusSeconds(61);

    assertThatThrownBy(day::finishPayOuts).isInstanceOf(OrderNotWritten.class);
    assertThatThrownBy(day::finishPayOuts).isInstanceOf(OrderNotWritten.class);

    assertThat(events)
        .singleElement()
        .asString()
        .startsWith("pay_out_refused")
        .contains("out-1 of USD 10.00 waits for its file", obstacle + ": a file has this name");
    Files.delete(obstacle);
    day.finishPayOuts();
    assertThat(obstacle.toFile().list()).hasSize(1);
  }

  @Override
  public void opened(LocalDate valueDate) {
    events.add("opened " + valueDate);
  }

  @Override
  public void closed(DayClose close) {
    events.add("closed, " + close.failed().size() + " failed");
  }

  @Override
  public void reported(LocalDate valueDate, Path page) {
    events.add("report " + page.getFileName());
  }

  @Override
  public void ordered(PayOut payment, Path file) {
    events.add(payment.reference() + ' ' + payment.currency() + ' ' + payment.amount());
  }

  @Override
  public void withdrawn(PayOut payOut) {
    events.add(payOut.reference() + " withdrawn");
  }

  @Override
  public void refused(PayOut payOut, TallystickException reason) {
    events.add(payOut.reference() + ' ' + Failures.line(reason));
  }

  @Override
  public void notWritten(PayOut payOut, String cause) {
    String amount = new Amounts(Samples.SCALES).named(payOut.amount(), payOut.currency());
    events.add(
        "pay_out_refused %s of %s waits for its file: %s"
            .formatted(payOut.reference(), amount, cause));
  }

  @Override
  public void awaitsApproval(PayOut payment) {
    events.add(payment.reference() + " waits");
  }

  @Override
  public void keptBack(LocalDate valueDate, Payable balance) {
    events.add(DefaultsView.keptBack(balance, new Amounts(Samples.SCALES)));
  }

  @Override
  public void carriedOut(DefaultOrder order) {
    events.add(order.note());
  }

  @Override
  public void alarm(String code, String message) {
    events.add(code + ' ' + message);
  }
}
