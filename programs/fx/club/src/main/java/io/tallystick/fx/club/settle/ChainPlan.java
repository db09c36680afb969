package io.tallystick.fx.club.settle;

import io.tallystick.base.Checks;
import io.tallystick.fx.club.position.Positions;
import io.tallystick.fx.trades.book.MatchedTrade;
import io.tallystick.fx.trades.book.Trade;
import io.tallystick.fx.trades.book.TradeBook;
import io.tallystick.fx.trades.book.TradeId;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Divides the unsettled trades of a value date into chains that each move about the same share of
 * every net position, so that banks need little {@link Headroom} between them. Pure.
 *
 * <p>The trades are halved until each part fits into a chain. Each trade in turn joins the half in
 * which it evens out the flows of its two banks. Settled trades keep their places, and rates play
 * no part. As trades settle, neighbouring chains therefore merge, but no trade changes sides, and
 * no new point arises at which a bank is tested. Takes O(n log chains).
 */
final class ChainPlan {
  /** A half may lead by this fraction of the trades so far, which bounds the depth. */
  private static final int LEAD_FRACTION = 4;

  private final List<MatchedTrade> trades = new ArrayList<>();
  private final BitSet unsettled = new BitSet();
  private final List<List<MatchedTrade>> chains = new ArrayList<>();
  private final Map<String, Map<String, Integer>> accounts = new HashMap<>();
  private int accountCount;

  /** A trade's legs: the numbers of the accounts that pay and receive each, and its amount. */
  private record Flows(
      int trade, int payer, int payee, long paid, int otherPayer, int otherPayee, long received) {}

  private ChainPlan() {}

  /**
   * The chains of a value date, in the order in which they settle.
   *
   * @param trades matched trades of the book, all of one value date
   */
  static List<List<MatchedTrade>> of(
      TradeBook book, List<MatchedTrade> trades, Positions positions) {
    return of(
        book,
        trades.stream().filter(positions::canTest).toList(),
        SettlementRows.setMax(positions));
  }

  static List<List<MatchedTrade>> of(TradeBook book, List<MatchedTrade> trades, int tradesMax) {
    if (trades.size() <= tradesMax) {
      return List.of(trades);
    }
    Set<TradeId> included = new HashSet<>(2 * trades.size());
    trades.forEach(trade -> included.add(trade.first().id()));
    ChainPlan plan = new ChainPlan();
    book.forEachMatchedOrSettled(
        trades.get(0).valueDate(),
        (trade, isSettled) -> {
          if (isSettled || included.contains(trade.first().id())) {
            plan.add(trade, isSettled);
          }
        });
    return plan.divide(tradesMax);
  }

  /** The same without regard to trades that have settled. */
  static List<List<MatchedTrade>> of(List<MatchedTrade> trades, Positions positions) {
    ChainPlan plan = new ChainPlan();
    trades.stream().filter(positions::canTest).forEach(trade -> plan.add(trade, false));
    return plan.divide(SettlementRows.setMax(positions));
  }

  private void add(MatchedTrade trade, boolean isSettled) {
    unsettled.set(trades.size(), !isSettled);
    trades.add(trade);
  }

  private List<List<MatchedTrade>> divide(int tradesMax) {
    Checks.that(tradesMax > 1, "halving divides three trades or more");
    Flows[] all = new Flows[trades.size()];
    Arrays.setAll(all, this::flows);
    divide(Arrays.asList(all), tradesMax);
    return chains;
  }

  private void divide(List<Flows> part, int tradesMax) {
    List<MatchedTrade> chain = new ArrayList<>();
    for (int at = 0; at < part.size() && chain.size() <= tradesMax; at++) {
      if (unsettled.get(part.get(at).trade)) {
        chain.add(trades.get(part.get(at).trade));
      }
    }
    if (chain.size() > tradesMax) {
      halves(part).forEach(half -> divide(half, tradesMax));
    } else if (!chain.isEmpty()) {
      chains.add(chain);
    }
  }

  private List<List<Flows>> halves(List<Flows> part) {
    List<Flows> early = new ArrayList<>();
    List<Flows> late = new ArrayList<>();
    // By account, the net receipts of the early half less those of the late half.
    double[] skew = new double[accountCount];
    for (Flows one : part) {
      // Both legs are worth the same, so dividing by their amounts makes currencies comparable.
      double pull =
          (skew[one.payer] - skew[one.payee]) / one.paid
              + (skew[one.otherPayer] - skew[one.otherPayee]) / one.received;
      int lead = early.size() - late.size();
      boolean isUneven = Math.abs(lead) > 1 + (early.size() + late.size()) / LEAD_FRACTION;
      boolean isEarly = (isUneven || pull == 0) ? lead <= 0 : pull > 0;
      (isEarly ? early : late).add(one);
      double sign = isEarly ? 1 : -1;
      skew[one.payer] -= sign * one.paid;
      skew[one.payee] += sign * one.paid;
      skew[one.otherPayer] -= sign * one.received;
      skew[one.otherPayee] += sign * one.received;
    }
    return List.of(early, late);
  }

  private Flows flows(int number) {
    Trade side = trades.get(number).first();
    String paid = side.paidCurrency();
    String received = side.receivedCurrency();
    return new Flows(
        number,
        account(side.party(), paid),
        account(side.counterparty(), paid),
        side.paidAmount(),
        account(side.counterparty(), received),
        account(side.party(), received),
        side.receivedAmount());
  }

  private int account(String bank, String currency) {
    return accounts
        .computeIfAbsent(bank, any -> new HashMap<>())
        .computeIfAbsent(currency, any -> accountCount++);
  }
}
