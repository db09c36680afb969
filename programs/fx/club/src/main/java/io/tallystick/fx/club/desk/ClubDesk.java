package io.tallystick.fx.club.desk;

import io.tallystick.base.Checks;
import io.tallystick.fx.club.day.DayClose;
import io.tallystick.fx.club.day.DayClosing;
import io.tallystick.fx.club.day.LateTrades;
import io.tallystick.fx.club.day.ValueDays;
import io.tallystick.fx.club.defaults.DefaultContext;
import io.tallystick.fx.club.defaults.DefaultProcedure;
import io.tallystick.fx.club.funding.DeskCash;
import io.tallystick.fx.club.funding.DeskPayments;
import io.tallystick.fx.club.funding.Payment;
import io.tallystick.fx.club.funding.PaymentResult;
import io.tallystick.fx.club.net.Net;
import io.tallystick.fx.club.net.Schedule;
import io.tallystick.fx.club.position.BookPositions;
import io.tallystick.fx.club.position.PositionReader;
import io.tallystick.fx.club.risk.RiskReport;
import io.tallystick.fx.club.settle.Settlement;
import io.tallystick.fx.club.settle.SettlementRun;
import io.tallystick.fx.trades.book.MatchedTrade;
import io.tallystick.fx.trades.book.TradeId;
import io.tallystick.fx.trades.book.TradeMessage;
import io.tallystick.fx.trades.book.TradeView;
import io.tallystick.fx.trades.booking.Capture;
import io.tallystick.fx.trades.desk.Desk;
import io.tallystick.fx.trades.history.History;
import io.tallystick.fx.trades.history.HistorySource;
import io.tallystick.fx.trades.history.Steps;
import io.tallystick.fx.trades.ledger.Accounts;
import io.tallystick.fx.trades.load.DeskRules;
import io.tallystick.fx.trades.tables.LimitResult;
import io.tallystick.fx.trades.tables.NewTables;
import io.tallystick.fx.trades.tables.TablePolicy;
import io.tallystick.nostro.desk.Booker;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Posting;
import io.tallystick.program.ledger.Settled;
import java.time.InstantSource;
import java.time.LocalDate;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The desk of a club, whose members prefund their trades and settle them payment versus payment.
 */
public final class ClubDesk extends Desk {
  private final LateTrades lateTrades;
  private final PositionReader balances;
  private final DefaultProcedure defaults;
  private final DeskPayments payments;
  private final Settlement settlement;
  private final Scheduling scheduling;
  private final ValueDays days;
  private final DayClosing closing;

  private ClubDesk(Ledger ledger, DeskRules rules, HistorySource source, InstantSource clock) {
    super(ledger, rules, source, clock, new ClubCapture(rules.checks()));
    History history = history();
    Steps steps = new Steps(history, rules.versions());
    this.lateTrades = new LateTrades(ledger, history, rules.scales());
    this.balances = new PositionReader(ledger, rules.tables(), rules.scales(), clock);
    DefaultContext context =
        new DefaultContext(
            history,
            steps,
            balances,
            rules.calendars(),
            this::today,
            () -> schedule().lateMembers(now()),
            new DeskCash(ledger, rules.tables(), rules.banks()));
    this.defaults = new DefaultProcedure(context, past(), () -> schedule(List.of())::needed);
    this.payments = new DeskPayments(ledger, history, steps, balances, defaults.payOuts());
    this.settlement = new Settlement(history, steps, balances, this::settleable);
    this.scheduling = new Scheduling(history, rules.tables());
    this.days = new ValueDays(history.turns(), steps);
    this.closing = new DayClosing(history, past(), trades(), settlement, days, defaults, balances);
  }

  /** Creates missing accounts and reads the ledger. */
  public static ClubDesk open(
      Ledger ledger, DeskRules rules, HistorySource source, InstantSource clock) {
    Checks.that(rules.tables().ownBank().isEmpty(), "the tables are those of a club");
    ledger.open(
        Accounts.drafts(rules.tables().members().keySet(), rules.tables().instalments().keySet()));
    ClubDesk desk = new ClubDesk(ledger, rules, source, clock);
    desk.catchUp();
    desk.saveForNextCommand();
    return desk;
  }

  /** Also expires trades past their matching cut-off. */
  @Override
  public void catchUp() {
    refresh();
    // The desk that loads new tables must not apply their cut-offs or tolerance before they are in
    // force.
    if (isUpToDate()) {
      trades().expire(rules().cutOffs(), now());
      trades().matchWithinTolerance(now());
    }
    history().copyIfDue();
  }

  @Override
  public List<Capture> apply(List<TradeMessage> messages) {
    return trades().apply(messages, now());
  }

  /** Also cancels its match. */
  @Override
  public TradeView cancel(TradeId id) {
    catchUp();
    return trades().cancel(id);
  }

  @Override
  protected TablePolicy tablePolicy() {
    return new ClubTables(balances);
  }

  /** Matched trades, without those of suspended banks and those that await admission. */
  public Stream<MatchedTrade> settleable() {
    return book()
        .matched()
        .filter(defaults.book()::maySettle)
        .filter(trade -> !book().unadmitted().includes(trade));
  }

  public LateTrades lateTrades() {
    return lateTrades;
  }

  /** The procedure for banks that do not pay. */
  public DefaultProcedure defaults() {
    return defaults;
  }

  /** The members' balances at the height of {@link #book}. */
  public BookPositions positions() {
    return new BookPositions(balances, history());
  }

  /** Net positions of unsettled trades and loss shares, and the funding that they require. */
  public Schedule schedule() {
    return schedule(defaults.book().sharesDue());
  }

  private Schedule schedule(List<Net> charges) {
    return scheduling.of(settleable(), charges, positions().posted(), defaults::shortSince);
  }

  /** Records a funding payment. One typed by an operator may require approval. */
  public PaymentResult payIn(Payment payment) {
    return payIn(payment, List.of());
  }

  /** The same with the rows that repay the member's debt from it. */
  public PaymentResult payIn(Payment payment, List<Posting> repayment) {

    return payments.payIn(payment, repayment);
  }

  /** Pays out a long balance, provided that all risk tests still pass. */
  public PaymentResult payOut(Payment payment) {
    return payOut(payment, Booker.OPERATOR, List.of());
  }

  /** The same, linked with the records of its order or advice. */
  public PaymentResult payOut(Payment payment, Booker booker, List<Posting> records) {
    return payments.payOut(payment, booker, records);
  }

  /** See {@link DeskPayments#paidOut}. */
  public Optional<Settled> paidOut(Payment payment) {
    return payments.paidOut(payment);
  }

  /** Whether a pay-in with this reference has been recorded. */
  public boolean isPaidIn(Payment payment) {
    return payments.isPaidIn(payment);
  }

  /** Whether money has left under this reference. */
  public boolean isPaidOut(Payment payment) {
    return payments.isPaidOut(payment);
  }

  /** Refuses a pay-out that breaks a risk test, or for which money is missing. */
  public void requireFunds(Payment payment, Booker booker) {
    payments.requireFunds(payment, booker);
  }

  /**
   * Aligns the short limits on the ledger with the tables. Where approval is required, call it
   * again once the change is approved.
   */
  public LimitResult setLimits() {
    return load(NewTables.NONE);
  }

  /** A bank's three risk tests, with the headroom under each limit. */
  public RiskReport risk(String bank) {
    return balances.available().of(bank).report();
  }

  /** Settles trades of open value dates until every remaining one has to wait. */
  public SettlementRun settle() {
    catchUp();
    defaults.advance();
    SettlementRun run = settlement.run();
    trades().complete();
    return run;
  }

  /** Open value dates. */
  public List<LocalDate> openDays() {
    return List.copyOf(history().turns().open());
  }

  /** Closed value dates, earliest first. */
  public NavigableSet<LocalDate> closedDays() {
    return history().turns().closed();
  }

  /** Whether a value date is closed, so that none of its trades can settle. */
  public boolean isClosed(LocalDate valueDate) {
    return days.isClosed(valueDate);
  }

  /** The earliest open value date; today if there is none. */
  public LocalDate currentDay() {
    return openDays().isEmpty() ? today() : openDays().get(0);
  }

  /** Opens a value date for settlement. */
  public void openDay(LocalDate valueDate) {
    catchUp();
    // The desk's hours may be those of a zone in which the date begins earlier.
    days.open(
        valueDate,
        rules().hours().map(hours -> hours.today(now())).filter(today()::isBefore).orElse(today()));
  }

  /** Closes a value date, unless a short bank keeps it open: see {@link DayClosing}. */
  public DayClose closeDay(LocalDate valueDate) {
    catchUp();
    lateTrades.requireNoneOn(valueDate);
    return closing.close(valueDate, this::schedule);
  }

  public LocalDate today() {
    return now().atZone(rules().matching().zone()).toLocalDate();
  }
}
