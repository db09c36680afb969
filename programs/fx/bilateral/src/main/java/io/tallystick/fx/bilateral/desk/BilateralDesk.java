package io.tallystick.fx.bilateral.desk;

import io.tallystick.fx.bilateral.book.BilateralBook;
import io.tallystick.fx.bilateral.book.Receipt;
import io.tallystick.fx.bilateral.event.FixingName;
import io.tallystick.fx.bilateral.rules.Draft;
import io.tallystick.fx.bilateral.rules.FixingRules;
import io.tallystick.fx.bilateral.rules.PaymentRules;
import io.tallystick.fx.bilateral.rules.ReceiptRules;
import io.tallystick.fx.bilateral.rules.SettlementRisk;
import io.tallystick.fx.bilateral.rules.TermsRules;
import io.tallystick.fx.bilateral.rules.Timetable;
import io.tallystick.fx.bilateral.rules.UnappliedEntry;
import io.tallystick.fx.formats.swift.Mt300Writer;
import io.tallystick.fx.trades.book.ChangeState;
import io.tallystick.fx.trades.book.Trade;
import io.tallystick.fx.trades.book.TradeId;
import io.tallystick.fx.trades.book.TradeMessage;
import io.tallystick.fx.trades.book.TradeState;
import io.tallystick.fx.trades.book.TradeView;
import io.tallystick.fx.trades.booking.Capture;
import io.tallystick.fx.trades.currency.Scales;
import io.tallystick.fx.trades.desk.Desk;
import io.tallystick.fx.trades.error.DeskError;
import io.tallystick.fx.trades.event.Turn;
import io.tallystick.fx.trades.history.HistorySource;
import io.tallystick.fx.trades.history.Steps;
import io.tallystick.fx.trades.load.DeskRules;
import io.tallystick.fx.trades.load.Member;
import io.tallystick.fx.trades.tables.TablePolicy;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Posting;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * A bank's own desk, as of the last read of its history. Each step that the desk takes by itself is
 * one of the {@link Steps}, so it is decided on all earlier ones and on the tables in force. Not
 * thread-safe.
 */
public final class BilateralDesk extends Desk {
  private final BilateralBook settlements;
  private final Steps steps;
  private final Timetable timetable;
  private final NostroEntries entries;

  /** Versions that have left the book. They never change, and each costs requests. */
  private final Map<TradeId, TradeView> ended = new HashMap<>();

  private BilateralDesk(Ledger ledger, DeskRules rules, HistorySource source, InstantSource clock) {
    super(
        ledger,
        rules,
        source,
        clock,
        new BilateralCapture(rules.tables().ownBank().orElseThrow().member()));
    this.settlements = history().settlementBook(BilateralBook.class);
    this.steps = new Steps(history(), rules.versions());
    this.timetable = new Timetable(rules.tables(), rules.banks(), rules.calendars());
    this.entries = new NostroEntries(this);
  }

  /** Creates missing accounts and reads the ledger. */
  public static BilateralDesk open(
      Ledger ledger, DeskRules rules, HistorySource source, InstantSource clock) {
    ledger.open(
        BilateralAccounts.drafts(
            rules.tables().members().keySet(), rules.tables().instalments().keySet()));
    // The trades of closed dates take places, so none stays in memory.
    HistorySource withoutPast =
        new HistorySource(source.snapshot(), source.tail(), source.books(), 0);
    BilateralDesk desk = new BilateralDesk(ledger, rules, withoutPast, clock);
    desk.catchUp();
    desk.saveForNextCommand();
    return desk;
  }

  @Override
  public void catchUp() {
    refresh();
    entries.expire();
    history().copyIfDue();
  }

  @Override
  public List<Capture> apply(List<TradeMessage> messages) {
    List<Capture> captures =
        affirmations().apply(messages.stream().map(terms()::routed).toList(), now());
    terms().recordRepeats(messages, captures);
    return captures;
  }

  /** A confirmed trade stands until the counterparty cancels its side too. */
  @Override
  public TradeView cancel(TradeId id) {
    catchUp();
    if (book().state(id).isEmpty()) {
      return trades().cancel(id);
    }
    Optional<TradeId> affirmed = affirmations().awaited().sideMeantBy(book().get(id));
    if (affirmed.isPresent()) {
      return trades().drop(id, affirmed.get());
    }
    TradeView side = book().get(id);
    return cancellation(side).map(message -> apply(List.of(message)).get(0).view()).orElse(side);
  }

  @Override
  protected TablePolicy tablePolicy() {
    return new BilateralTables(rules().tables());
  }

  /** Fixings, advices and receipts. */
  public BilateralBook settlements() {
    return settlements;
  }

  public Timetable timetable() {
    return timetable;
  }

  public Scales scales() {
    return rules().scales();
  }

  /** A trade that the desk has captured, however old. */
  public TradeView trade(TradeId id) {
    return book().state(id).isPresent()
        ? book().get(id)
        : ended.computeIfAbsent(id, any -> past().find(id).orElseThrow());
  }

  /**
   * The message that cancels one side, since a bank cannot end a confirmed trade by itself. Empty
   * if the side has ended, or its cancellation is already requested.
   */
  private Optional<TradeMessage> cancellation(TradeView side) {
    Trade trade = side.trade();
    if (side.state().isEnd() || side.change().kind() == ChangeState.Kind.CANCEL_REQUESTED) {
      return Optional.empty();
    }
    if (side.state() == TradeState.MATCHED && !timetable.isOurs(trade)) {
      throw DeskError.TRADE_NOT_OURS.error(
          "%s is a counterparty's confirmation of %s: cancel our side"
              .formatted(trade.label(), side.match().orElseThrow()));
    }
    return Optional.of(side.cancellation());
  }

  /** A fixing's trades. */
  public List<Draft.Line> lines(FixingName fixing) {
    return settlements.trades().of(fixing).stream()
        .map(line -> new Draft.Line(trade(line.trade()).trade(), line.sign(), line.currency()))
        .toList();
  }

  /** Field 22C of our trade's confirmations. */
  Optional<String> commonReference(Trade ours) {
    Map<String, Member> members = timetable.tables().members();
    return Mt300Writer.commonReference(
        ours, scales(), members.get(ours.party()).bic(), members.get(ours.counterparty()).bic());
  }

  /** How many trades a fixing lists in a currency. */
  public int tradeCount(FixingName fixing, String currency) {
    return (int)
        lines(fixing).stream().filter(line -> line.currencies().contains(currency)).count();
  }

  public FixingRules fixingRules() {
    return new FixingRules(book(), settlements, this::trade, timetable, refusedReports().byTrade());
  }

  public TermsRules termsRules() {
    return new TermsRules(settlements, this::trade, timetable);
  }

  public TermsSteps terms() {
    return new TermsSteps(this);
  }

  public RefusalSteps refusals() {
    return new RefusalSteps(this);
  }

  public PaymentRules paymentRules() {
    return new PaymentRules(fixingRules(), scales(), entries, clock().instant());
  }

  /** Fails with {@code member_unknown}. */
  public SettlementRisk risk(String counterparty) {
    rules().tables().requireMember(counterparty);
    return paymentRules().risk(counterparty);
  }

  /** The receipts that no rule applies, with the reasons. */
  public Map<Receipt, ReceiptRules.Doubt> openItems() {
    return receiptRules().doubts();
  }

  public ReceiptRules receiptRules() {
    List<UnappliedEntry> unapplied = entries.unapplied();
    return new ReceiptRules(
        unapplied,
        unapplied.isEmpty() ? List.of() : new Expectations(this).all(),
        timetable::claimTolerance);
  }

  public NostroEntries entries() {
    return entries;
  }

  public ReceiptDecisions receipts() {
    return new ReceiptDecisions(this);
  }

  public FixingSteps fixings() {
    return new FixingSteps(this);
  }

  public OrderSteps orders() {
    return new OrderSteps(this);
  }

  public PaymentStops stops() {
    return new PaymentStops(this);
  }

  public Retirement retirement() {
    return new Retirement(this, steps);
  }

  public Decisions decisions() {
    return new Decisions(this);
  }

  public Affirmations affirmations() {
    return new Affirmations(this, trades(), past().versions());
  }

  /**
   * Takes one step, and plans it again if another desk was first.
   *
   * @param what the action, for a refusal
   * @param plan returns the rows for a key from which ids can derive; none if nothing is to do
   * @return whether there was a step to take
   */
  boolean take(String what, Function<String, List<Posting>> plan) {
    return steps.take(
        what,
        attempt -> {
          List<Posting> rows = plan.apply((history().turns().last() + 1) + "/" + attempt);
          return rows.isEmpty()
              ? Optional.empty()
              : Optional.of(new Steps.Step(Turn.Kind.BILATERAL, what, rows));
        });
  }
}
