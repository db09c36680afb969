package io.tallystick.fx.trade;

import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The trades of a {@link TradeBook} by execution. Each kind is indexed at its first query, since
 * only a desk that takes such FIX reports needs the memory. Not thread-safe.
 */
public final class ExecutionIndex {
  private final Collection<CapturedTrade> all;
  private final Set<Execution.Kind> indexed = EnumSet.noneOf(Execution.Kind.class);
  private final Map<Execution, List<TradeId>> trades = new HashMap<>();

  /**
   * @param all a live view of the book's trades, in order of capture
   */
  ExecutionIndex(Collection<CapturedTrade> all) {
    this.all = all;
  }

  /** The trades of an execution, in any state, in order of capture. */
  public List<TradeId> of(Execution execution) {
    if (indexed.add(execution.kind())) {
      all.forEach(entry -> add(execution.kind(), entry.trade));
    }
    return List.copyOf(trades.getOrDefault(execution, List.of()));
  }

  void add(Trade trade) {
    indexed.forEach(kind -> add(kind, trade));
  }

  private void add(Execution.Kind kind, Trade trade) {
    if (kind.includes(trade)) {
      trades.computeIfAbsent(kind.of(trade), any -> new ArrayList<>(1)).add(trade.id());
    }
  }

  /** Drops the trades that have left the book. */
  void forget() {
    indexed.clear();
    trades.clear();
  }
}
