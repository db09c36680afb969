package io.tallystick.fx.trades.book;

import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Unmatched trades, indexed for a search by amounts that need not be equal. */
final class NearAmounts {
  /** By all terms but the amounts, then by base amount, then by quote amount. */
  private final Map<MatchKey, NavigableMap<Long, NavigableMap<Long, Set<CapturedTrade>>>> index =
      new HashMap<>();

  private final Set<CapturedTrade> unchecked = new LinkedHashSet<>();

  void add(CapturedTrade trade) {
    MatchKey key = MatchKey.of(trade.trade);
    index
        .computeIfAbsent(key.withoutAmounts(), any -> new TreeMap<>())
        .computeIfAbsent(key.baseAmount(), any -> new TreeMap<>())
        .computeIfAbsent(key.quoteAmount(), any -> new TreeSet<>(CapturedTrade.OLDEST_FIRST))
        .add(trade);
    unchecked.add(trade);
  }

  void remove(CapturedTrade trade) {
    MatchKey key = MatchKey.of(trade.trade);
    var byBase = index.get(key.withoutAmounts());
    var byQuote = byBase.get(key.baseAmount());
    byQuote.get(key.quoteAmount()).remove(trade);
    byQuote.remove(key.quoteAmount(), Set.of());
    byBase.remove(key.baseAmount(), Map.of());
    index.remove(key.withoutAmounts(), Map.of());
    unchecked.remove(trade);
  }

  /** Trades that were added and have not been {@link #checked} since, oldest first. */
  List<CapturedTrade> unchecked() {
    return unchecked.stream().sorted(CapturedTrade.OLDEST_FIRST).toList();
  }

  /** Records that a trade has no candidate. A trade that arrives later finds it in turn. */
  void checked(CapturedTrade trade) {
    unchecked.remove(trade);
  }

  /** Trades that mirror this one within the tolerance and have no other UTI; the closest first. */
  List<CapturedTrade> candidates(Trade trade, Tolerance tolerance) {
    MatchKey key = MatchKey.of(trade).mirrored();
    var byBase = index.get(key.withoutAmounts());
    if (byBase == null) {
      return List.of();
    }
    return around(byBase, key.baseAmount(), tolerance).values().stream()
        .flatMap(byQuote -> around(byQuote, key.quoteAmount(), tolerance).values().stream())
        .flatMap(Set::stream)
        .filter(other -> !trade.references().hasOtherUti(other.trade.references()))
        .sorted(
            Comparator.<CapturedTrade>comparingLong(other -> distance(trade, other.trade))
                .thenComparing(CapturedTrade.OLDEST_FIRST))
        .toList();
  }

  private static <T> Map<Long, T> around(
      NavigableMap<Long, T> byAmount, long amount, Tolerance tolerance) {
    return byAmount.subMap(
        amount - tolerance.minorUnits(), true, amount + tolerance.minorUnits(), true);
  }

  private static long distance(Trade ours, Trade theirs) {
    return Math.abs(ours.paidAmount() - theirs.receivedAmount())
        + Math.abs(ours.receivedAmount() - theirs.paidAmount());
  }
}
