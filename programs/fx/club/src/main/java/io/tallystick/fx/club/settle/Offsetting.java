package io.tallystick.fx.club.settle;

import io.tallystick.fx.club.position.Positions;
import io.tallystick.fx.club.risk.Exposure;
import io.tallystick.fx.trades.book.MatchedTrade;
import io.tallystick.fx.trades.book.Trade;
import java.util.ArrayDeque;
import java.util.BitSet;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.OptionalInt;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * Finds trades that can settle together. It applies the payment queue's {@link
 * io.tallystick.queue.method.Multilateral} method to trades of two currencies and three risk tests:
 * start from all trades and, while a bank fails a test, drop one of its trades. Pure, and linear in
 * the number of trades.
 */
final class Offsetting {
  private final List<MatchedTrade> trades;
  private final Positions after;
  private final BitSet kept = new BitSet();

  /** By bank and the currency that it pays, the numbers of its trades, newest first. */
  private final Map<String, Map<String, Deque<Integer>>> payments = new HashMap<>();

  private Offsetting(List<MatchedTrade> trades, Positions positions) {
    this.trades = trades;
    this.after = positions.copy();
  }

  /**
   * A set after which all its banks pass the risk tests; all trades if they qualify.
   *
   * @param trades oldest first
   */
  static List<MatchedTrade> among(List<MatchedTrade> trades, Positions positions) {
    return new Offsetting(trades, positions).find();
  }

  private List<MatchedTrade> find() {
    for (int number = 0; number < trades.size(); number++) {
      if (after.canTest(trades.get(number))) {
        keep(number);
      }
    }
    NavigableSet<String> untested = new TreeSet<>(payments.keySet());
    while (!untested.isEmpty()) {
      String bank = untested.pollFirst();
      if (!after.of(bank).passes()) {
        culprit(bank)
            .ifPresent(
                number -> {
                  kept.clear(number);
                  after.unsettle(trades.get(number));
                  trades.get(number).sides().forEach(side -> untested.add(side.party()));
                });
      }
    }
    return kept.stream().mapToObj(trades::get).toList();
  }

  private void keep(int number) {
    kept.set(number);
    after.settle(trades.get(number));
    for (Trade side : trades.get(number).sides()) {
      payments
          .computeIfAbsent(side.party(), any -> new HashMap<>())
          .computeIfAbsent(side.paidCurrency(), any -> new ArrayDeque<>())
          .push(number);
    }
  }

  /**
   * The bank's newest trade that pays a currency in which it is beyond its limit; else one in which
   * it is short; else any. Empty if it has no trade left.
   */
  private OptionalInt culprit(String bank) {
    Exposure exposure = after.of(bank);
    int number = newest(bank, currency -> exposure.payable(currency) < 0);
    if (number < 0) {
      number = newest(bank, currency -> exposure.balance(currency) < 0);
    }
    if (number < 0) {
      number = newest(bank, currency -> true);
    }
    return number < 0 ? OptionalInt.empty() : OptionalInt.of(number);
  }

  /** Returns -1 if the bank pays none of these currencies. */
  private int newest(String bank, Predicate<String> currencies) {
    int newest = -1;
    for (Map.Entry<String, Deque<Integer>> paid : payments.get(bank).entrySet()) {
      Deque<Integer> numbers = paid.getValue();
      while (!numbers.isEmpty() && !kept.get(numbers.peek())) {
        numbers.pop();
      }
      if (!numbers.isEmpty() && numbers.peek() > newest && currencies.test(paid.getKey())) {
        newest = numbers.peek();
      }
    }
    return newest;
  }
}
