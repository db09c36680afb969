package io.tallystick.fx.trades.history;

import java.nio.file.Path;
import java.util.List;
import java.util.function.Supplier;

/**
 * What spares a desk reading its {@link History} from the ledger.
 *
 * @param snapshot its file, which can be lost without harm
 * @param tail shared with the other desks of the process; they must use the same ledger
 * @param books creates an empty book for every kind of desk. Tables can change the kind, so a desk
 *     of one kind may write the snapshot that the other reads
 * @param pastTradesMax most trades of closed value dates in memory, counting each side
 */
public record HistorySource(
    Path snapshot, SharedTail tail, Supplier<List<SettlementBook>> books, int pastTradesMax) {
  /** About 15 MB. */
  private static final int PAST_TRADES_MAX = 50_000;

  public HistorySource(Path snapshot, SharedTail tail, Supplier<List<SettlementBook>> books) {
    this(snapshot, tail, books, PAST_TRADES_MAX);
  }
}
