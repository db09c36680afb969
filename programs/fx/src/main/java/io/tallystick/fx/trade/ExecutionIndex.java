package io.tallystick.fx.trade;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * The trades of a {@link TradeBook} by execution. It is built at the first query, since only a desk
 * that takes FIX reports needs its memory. Not thread-safe.
 */
public final class ExecutionIndex {
  private final Collection<CapturedTrade> all;
  private final Index byExecId = new Index(Execution::of, trade -> true);
  private final Index byDealId =
      new Index(Execution::ofDeal, trade -> !trade.venueIds().dealId().isEmpty());

  private final Index parts =
      new Index(Execution::partsOf, trade -> !trade.venueIds().equals(VenueIds.NONE));

  /** Only reports that may be copies need it. */
  private final Index byTerms = new Index(Execution::any, trade -> true);

  private final Index resentByTerms = new Index(Execution::anyResent, Trade::isResent);

  private final class Index {
    private final Function<Trade, Execution> key;
    private final Predicate<Trade> isListed;
    private final Map<Execution, List<TradeId>> trades = new HashMap<>();
    private boolean isBuilt;

    Index(Function<Trade, Execution> key, Predicate<Trade> isListed) {
      this.key = key;
      this.isListed = isListed;
    }

    List<TradeId> of(Execution execution) {
      if (!isBuilt) {
        isBuilt = true;
        all.forEach(entry -> add(entry.trade));
      }
      return List.copyOf(trades.getOrDefault(execution, List.of()));
    }

    void add(Trade trade) {
      if (isBuilt && isListed.test(trade)) {
        trades.computeIfAbsent(key.apply(trade), any -> new ArrayList<>(1)).add(trade.id());
      }
    }

    void forget() {
      trades.clear();
      isBuilt = false;
    }
  }

  /**
   * @param all a live view of the book's trades, in order of capture
   */
  ExecutionIndex(Collection<CapturedTrade> all) {
    this.all = all;
  }

  /** The trades of an execution, in any state, in order of capture. */
  public List<TradeId> of(Execution execution) {
    if (execution.isOnlyResent()) {
      return resentByTerms.of(execution);
    }
    if (execution.isOfParts()) {
      return parts.of(execution);
    }
    if (execution.isOfDeal()) {
      return byDealId.of(execution);
    }
    return (execution.isKnown() ? byExecId : byTerms).of(execution);
  }

  void add(Trade trade) {
    byExecId.add(trade);
    byDealId.add(trade);
    parts.add(trade);
    byTerms.add(trade);
    resentByTerms.add(trade);
  }

  /** Drops the trades that have left the book. */
  void forget() {
    byExecId.forget();
    byDealId.forget();
    parts.forget();
    byTerms.forget();
    resentByTerms.forget();
  }
}
