package io.tallystick.fx.trades.book;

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

  /** By the hash of an execution: the execution itself would take more memory than its trade. */
  private final Map<Integer, List<CapturedTrade>> trades = new HashMap<>();

  /**
   * @param all a live view of the book's trades, in order of capture
   */
  ExecutionIndex(Collection<CapturedTrade> all) {
    this.all = all;
  }

  /** The trades of an execution, in any state, in order of capture. */
  public List<TradeId> of(Execution execution) {
    if (indexed.add(execution.kind())) {
      all.forEach(entry -> add(execution.kind(), entry));
    }
    return trades.getOrDefault(execution.hashCode(), List.of()).stream()
        .filter(
            entry ->
                execution.kind().includes(entry.trade)
                    && execution.kind().of(entry.trade).equals(execution))
        .sorted(CapturedTrade.OLDEST_FIRST)
        .map(entry -> entry.trade.id())
        // Two of a trade's executions may have the same hash.
        .distinct()
        .toList();
  }

  /** The trades of a bank that have an ExecID, in any state and from any venue. */
  public List<TradeId> withExecId(String bank, String execId) {
    return of(Execution.Kind.EXEC_ID_ALONE.of(bank, new VenueIds(execId, "", "")));
  }

  void add(CapturedTrade entry) {
    indexed.forEach(kind -> add(kind, entry));
  }

  private void add(Execution.Kind kind, CapturedTrade entry) {
    if (kind.includes(entry.trade)) {
      trades.computeIfAbsent(kind.of(entry.trade).hashCode(), any -> new ArrayList<>(1)).add(entry);
    }
  }

  /** Drops the trades that have left the book. */
  void forget() {
    indexed.clear();
    trades.clear();
  }
}
