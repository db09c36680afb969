package io.tallystick.fx.trades.book;

import io.tallystick.base.Checks;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Predicate;

/** The unmatched trades of a {@link TradeBook}, indexed by what their match must have. */
final class UnmatchedTrades {
  /** Oldest first. */
  private final Map<MatchKey, Set<CapturedTrade>> byKey = new HashMap<>();

  /** Built on first use, so that a desk without a tolerance does not pay for it. */
  private Optional<NearAmounts> near = Optional.empty();

  private final Places places;

  UnmatchedTrades(Places places) {
    this.places = places;
  }

  void add(CapturedTrade trade) {
    places.add(trade.trade, 1);
    near.ifPresent(index -> index.add(trade));
    byKey
        .computeIfAbsent(MatchKey.of(trade.trade), key -> new TreeSet<>(CapturedTrade.OLDEST_FIRST))
        .add(trade);
  }

  void remove(CapturedTrade trade) {
    MatchKey key = MatchKey.of(trade.trade);
    Set<CapturedTrade> same = byKey.get(key);
    Checks.that(same != null && same.remove(trade), "an unmatched trade waits for its match");
    if (same.isEmpty()) {
      byKey.remove(key);
    }
    near.ifPresent(index -> index.remove(trade));
    places.add(trade.trade, -1);
  }

  /**
   * Matches trades whose amounts differ within a tolerance. A trade that has exact candidates waits
   * for the choice among those.
   *
   * @param tolerance the same in every call
   * @param match joins two trades, and removes them from here
   */
  void matchWithin(
      Tolerance tolerance,
      Predicate<Trade> isInTime,
      BiConsumer<CapturedTrade, CapturedTrade> match) {
    NearAmounts index = index();
    for (CapturedTrade ours : index.unchecked()) {
      if (ours.match != null) {
        continue;
      }
      List<CapturedTrade> all = index.candidates(ours.trade, tolerance);
      if (all.isEmpty()) {
        index.checked(ours);
      } else if (isInTime.test(ours.trade) && candidates(ours.trade).isEmpty()) {
        List<CapturedTrade> free =
            all.stream().filter(one -> candidates(one.trade).isEmpty()).toList();
        MatchChoice.among(ours.trade, free).ifPresent(theirs -> match.accept(ours, theirs));
      }
    }
  }

  private NearAmounts index() {
    if (near.isEmpty()) {
      near = Optional.of(new NearAmounts());
      byKey.values().forEach(trades -> trades.forEach(near.get()::add));
    }
    return near.get();
  }

  /** The candidates of a trade that is not captured yet: exact ones, or else close ones. */
  List<CapturedTrade> matches(Trade trade, Tolerance tolerance) {
    List<CapturedTrade> exact = candidates(trade);
    return exact.isEmpty() && !tolerance.equals(Tolerance.NONE)
        ? index().candidates(trade, tolerance)
        : exact;
  }

  /**
   * The pairs that new trades form whatever their order: two sides with equal references and no
   * known rival. A rival that this book has not read yet could not be a better match.
   */
  List<MatchedTrade> certainMatches(List<Trade> fresh) {
    Map<Set<MatchKey>, List<Trade>> byExchange = new LinkedHashMap<>();
    for (Trade trade : fresh) {
      MatchKey key = MatchKey.of(trade);
      List<Trade> sides =
          byExchange.computeIfAbsent(Set.of(key, key.mirrored()), any -> new ArrayList<>());
      candidates(trade).forEach(other -> sides.add(other.trade));
      sides.add(trade);
    }
    return byExchange.values().stream()
        .filter(sides -> sides.size() == 2 && MatchKey.areMirrored(sides.get(0), sides.get(1)))
        .filter(sides -> sides.get(0).references().equals(sides.get(1).references()))
        .map(sides -> new MatchedTrade(sides.get(0), sides.get(1)))
        .toList();
  }

  /** Trades with the mirrored terms and no other UTI, oldest first. */
  List<CapturedTrade> candidates(Trade trade) {
    return byKey.getOrDefault(MatchKey.of(trade).mirrored(), Set.of()).stream()
        .filter(other -> !trade.references().hasOtherUti(other.trade.references()))
        .toList();
  }

  /** Trades that fulfil a condition, oldest first. */
  List<Trade> having(Predicate<Trade> condition) {
    return byKey.values().stream()
        .flatMap(Set::stream)
        .filter(trade -> condition.test(trade.trade))
        .sorted(CapturedTrade.OLDEST_FIRST)
        .map(trade -> trade.trade)
        .toList();
  }
}
