package io.tallystick.fx.trades.book;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * The open trades of a book that arrived after their cut-off, following a recovery. They match and
 * change like any others, but are not due and do not settle until two people admit them.
 */
public final class UnadmittedTrades {
  private final Map<TradeId, CapturedTrade> entries;

  /** In order of capture. May include trades that have ended. */
  private final Set<TradeId> late = new LinkedHashSet<>();

  UnadmittedTrades(Map<TradeId, CapturedTrade> entries) {
    this.entries = entries;
  }

  public void add(TradeId side) {
    late.add(side);
  }

  /** Admits both sides of a matched trade, if it is the one that was approved. */
  public void admit(TradeId side, Predicate<MatchedTrade> isApproved) {
    matchOf(side)
        .filter(isApproved)
        .ifPresent(trade -> trade.sides().forEach(one -> late.remove(one.id())));
  }

  /** Whether either side requires admission. */
  public boolean includes(MatchedTrade trade) {
    return !late.isEmpty()
        && (late.contains(trade.first().id()) || late.contains(trade.second().id()));
  }

  boolean includes(CapturedTrade entry) {
    return !late.isEmpty()
        && !entry.state.isEnd()
        && (late.contains(entry.trade.id())
            || (entry.match != null && late.contains(entry.match.trade.id())));
  }

  /** The late sides, with or without a match. */
  public List<TradeId> sides() {
    late.removeIf(side -> !entries.containsKey(side) || entries.get(side).state.isEnd());
    return List.copyOf(late);
  }

  /** The trades that can be admitted. */
  public List<MatchedTrade> matched() {
    return sides().stream().flatMap(side -> matchOf(side).stream()).distinct().toList();
  }

  private Optional<MatchedTrade> matchOf(TradeId side) {
    CapturedTrade entry = entries.get(side);
    if (entry == null || entry.state != TradeState.MATCHED) {
      return Optional.empty();
    }
    return Optional.of(
        entry.number < entry.match.number
            ? new MatchedTrade(entry.trade, entry.match.trade)
            : new MatchedTrade(entry.match.trade, entry.trade));
  }
}
