package io.tallystick.fx.bilateral.desk;

import io.tallystick.client.RowResult;
import io.tallystick.fx.bilateral.book.Fixing;
import io.tallystick.fx.bilateral.event.Amount;
import io.tallystick.fx.bilateral.event.TermsEvent;
import io.tallystick.fx.bilateral.rules.Draft;
import io.tallystick.fx.bilateral.rules.TermsRules;
import io.tallystick.fx.trades.book.Action;
import io.tallystick.fx.trades.book.SettlementSystem;
import io.tallystick.fx.trades.book.SettlementTerms;
import io.tallystick.fx.trades.book.Trade;
import io.tallystick.fx.trades.book.TradeId;
import io.tallystick.fx.trades.book.TradeMessage;
import io.tallystick.fx.trades.book.TradeView;
import io.tallystick.fx.trades.booking.Capture;
import io.tallystick.fx.trades.error.DeskError;
import io.tallystick.fx.trades.ledger.Refusals;
import io.tallystick.program.event.Evidence;
import io.tallystick.program.ledger.PaymentOutcome;
import io.tallystick.program.ledger.Posting;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** Records the settlement terms of messages, and requests two people's decisions about them. */
public final class TermsSteps {
  /** With the longest notes, this many fit into one request. */
  private static final int RECORDS_AT_ONCE = 1_000;

  private final BilateralDesk desk;
  private final TermsRules rules;

  TermsSteps(BilateralDesk desk) {
    this.desk = desk;
    this.rules = desk.termsRules();
  }

  /** Our new trade is stored with its system, so that a later table does not move it. */
  TradeMessage routed(TradeMessage message) {
    if (!message.isNew() || !desk.timetable().isOurs(message.trade())) {
      return message;
    }
    SettlementSystem marked = message.settlement().system();
    return message.settledIn(
        marked.isElsewhere() ? marked : desk.timetable().ownBank().systemOf(message.trade()));
  }

  /** A message's record has one id, so its repeat undoes no later message. */
  static Posting recordOf(TradeMessage message, TradeId side) {
    return new TermsEvent.Stated(side.toString(), message.settlement())
        .posting(message.id().toString());
  }

  /** Records the terms of messages that have booked no side or change of their own. */
  void recordRepeats(List<TradeMessage> messages, List<Capture> captures) {
    Set<Posting> rows = new LinkedHashSet<>();
    for (int at = 0; at < messages.size(); at++) {
      TradeMessage message = messages.get(at);
      Capture capture = captures.get(at);
      if (capture.isTaken()
          && capture.isRepeat()
          && desk.book().state(capture.view().id()).isPresent()
          && !message.settlement().equals(SettlementTerms.UNSTATED)
          && (message.action() == Action.AMEND
              || (message.isNew() && !isMarkOfCapture(message, capture)))) {
        rows.add(recordOf(message, capture.view().id()));
      }
    }
    submit(List.copyOf(rows));
  }

  /** Our new trade needs no record, unless a repeat has a mark that its capture lacked. */
  private boolean isMarkOfCapture(TradeMessage message, Capture capture) {
    Trade stored = capture.view().trade();
    return desk.timetable().isOurs(stored)
        && (stored.origin().system().isElsewhere() || !message.settlement().system().isElsewhere());
  }

  private void submit(List<Posting> rows) {
    for (int from = 0; from < rows.size(); from += RECORDS_AT_ONCE) {
      for (RowResult result :
          desk.history()
              .submit(rows.subList(from, Math.min(rows.size(), from + RECORDS_AT_ONCE)))) {
        if (!result.isSettled()) {
          throw Refusals.error("record of settlement terms", result);
        }
      }
    }
  }

  /** Accepts all differences of our trade, also for the other trades that have them. */
  public PaymentOutcome accept(TradeView named) {
    List<TermsRules.Mismatch> open = rules.mismatches(desk.affirmations().ourStanding(named));
    return open.isEmpty()
        ? PaymentOutcome.DONE_BEFORE
        : desk.decisions()
            .request(
                "acceptance",
                Evidence.NONE,
                key ->
                    open.stream()
                        .map(one -> new TermsEvent.Accepted(one.key(), one.text()).posting(key))
                        .toList());
  }

  /**
   * Changes where our trade settles. The chain voids its fixings, so it loses to a first order.
   *
   * @param isGross whether it is to settle here, but in no net
   */
  public PaymentOutcome route(TradeView named, SettlementSystem system, boolean isGross) {
    TradeView view = desk.affirmations().ourStanding(named);
    Trade ours = view.trade();
    boolean leavesNets = isGross && desk.timetable().nets(ours);
    if (rules.system(ours) == system
        && (system.isElsewhere() || rules.isRoutedGross(ours) == leavesNets)) {
      return PaymentOutcome.DONE_BEFORE;
    }
    List<Fixing> fixings = rules.fixingsOf(ours);
    if (view.state().isEnd() || !fixings.stream().allMatch(Fixing::isReplaceable)) {
      throw DeskError.TRADE_ORDERED.error(
          ours.label()
              + " or its net has an order, or it has ended: cancel it or book an opposite trade, and capture a new one");
    }
    TradeId first = rules.firstVersion(ours).id();
    int number =
        desk.settlements().terms().route(first).map(TermsEvent.Routed::number).orElse(0) + 1;
    List<Amount> amounts = new Draft.Line(ours, 1).amounts(desk.scales());
    Evidence evidence =
        Evidence.NONE.and(
            "By %s with %s we %s and %s on %s."
                .formatted(
                    ours.label(),
                    ours.counterparty(),
                    amounts.get(0).directed(),
                    amounts.get(1).directed(),
                    ours.terms().valueDate()));
    String version = "/" + ours.id() + fixings.stream().map(Fixing::name).toList();
    return desk.decisions()
        .request(
            "route",
            evidence,
            key -> {
              List<Posting> rows = new ArrayList<>();
              rows.add(
                  new TermsEvent.Routed(first.toString(), system, number, leavesNets)
                      .posting(key + version));
              fixings.forEach(
                  one -> rows.addAll(BilateralRows.replacing(one, List.of(ours), key + version)));
              return rows;
            });
  }
}
