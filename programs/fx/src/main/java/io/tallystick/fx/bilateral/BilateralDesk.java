package io.tallystick.fx.bilateral;

import io.tallystick.fx.bilateral.book.BilateralBook;
import io.tallystick.fx.bilateral.book.Receipt;
import io.tallystick.fx.bilateral.rules.Draft;
import io.tallystick.fx.bilateral.rules.FixingRules;
import io.tallystick.fx.bilateral.rules.PaymentRules;
import io.tallystick.fx.bilateral.rules.ReceiptRules;
import io.tallystick.fx.bilateral.rules.SettlementRisk;
import io.tallystick.fx.bilateral.rules.Timetable;
import io.tallystick.fx.currency.Scales;
import io.tallystick.fx.error.DeskError;
import io.tallystick.fx.event.Turn;
import io.tallystick.fx.event.bilateral.FixingName;
import io.tallystick.fx.history.History;
import io.tallystick.fx.history.PastTrades;
import io.tallystick.fx.history.Steps;
import io.tallystick.fx.position.Positions;
import io.tallystick.fx.trade.ChangeState;
import io.tallystick.fx.trade.Trade;
import io.tallystick.fx.trade.TradeId;
import io.tallystick.fx.trade.TradeMessage;
import io.tallystick.fx.trade.TradeState;
import io.tallystick.fx.trade.TradeView;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Posting;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * A bank's own desk, as of the last read of its history. Each step that the desk takes by itself is
 * one of the {@link Steps}, so it is decided on all earlier ones and on the tables in force. Not
 * thread-safe.
 */
public final class BilateralDesk {
  private final Ledger ledger;
  private final History history;
  private final Steps steps;
  private final PastTrades past;
  private final Timetable timetable;
  private final Scales scales;
  private final InstantSource clock;

  /** Versions that have left the book. They never change, and each costs requests. */
  private final Map<TradeId, TradeView> ended = new HashMap<>();

  public BilateralDesk(
      Ledger ledger,
      History history,
      Steps steps,
      Timetable timetable,
      Scales scales,
      InstantSource clock) {
    this.ledger = ledger;
    this.history = history;
    this.steps = steps;
    this.past = new PastTrades(ledger, history);
    this.timetable = timetable;
    this.scales = scales;
    this.clock = clock;
  }

  public Ledger ledger() {
    return ledger;
  }

  public History history() {
    return history;
  }

  public BilateralBook book() {
    return history.bilateral();
  }

  public Timetable timetable() {
    return timetable;
  }

  public Scales scales() {
    return scales;
  }

  public InstantSource clock() {
    return clock;
  }

  /** A trade that the desk has captured, however old. */
  public TradeView trade(TradeId id) {
    return history.book().state(id).isPresent()
        ? history.book().get(id)
        : ended.computeIfAbsent(id, any -> past.find(id).orElseThrow());
  }

  /**
   * The message that cancels one side, since a bank cannot end a confirmed trade by itself. Empty
   * if the side has ended, or its cancellation is already requested.
   */
  public Optional<TradeMessage> cancellation(TradeView side) {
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
    return book().trades().of(fixing).stream()
        .map(line -> new Draft.Line(trade(line.trade()).trade(), line.sign()))
        .toList();
  }

  public FixingRules fixingRules() {
    return new FixingRules(history.book(), book(), this::trade, timetable);
  }

  public PaymentRules paymentRules() {
    return new PaymentRules(fixingRules(), clock.instant());
  }

  /** Fails with {@code member_unknown}. */
  public SettlementRisk risk(String counterparty) {
    if (!timetable.tables().members().containsKey(counterparty)) {
      throw Positions.unknown(counterparty);
    }
    return SettlementRisk.of(book().of(counterparty), Optional.empty(), timetable, clock.instant());
  }

  /** The receipts that no rule applies, with the reasons. */
  public Map<Receipt, ReceiptRules.Doubt> openItems() {
    Map<Receipt, ReceiptRules.Doubt> items = new LinkedHashMap<>();
    book()
        .counterparties()
        .forEach(one -> items.putAll(new ReceiptRules(one, timetable, clock.instant()).doubts()));
    return items;
  }

  public FixingSteps fixings() {
    return new FixingSteps(this);
  }

  public OrderSteps orders() {
    return new OrderSteps(this);
  }

  public Retirement retirement() {
    return new Retirement(this, steps);
  }

  public Decisions decisions() {
    return new Decisions(this);
  }

  public Affirmations affirmations() {
    return new Affirmations(this, past.versions());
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
          List<Posting> rows = plan.apply((history.turns().last() + 1) + "/" + attempt);
          return rows.isEmpty()
              ? Optional.empty()
              : Optional.of(new Steps.Step(Turn.Kind.BILATERAL, what, rows));
        });
  }
}
