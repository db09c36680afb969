package io.tallystick.fx.history;

import java.nio.file.Path;

/**
 * What spares a desk reading its {@link History} from the ledger.
 *
 * @param snapshot its file, which can be lost without harm
 * @param tail shared with the other desks of the process; they must use the same ledger
 * @param pastTradesMax most trades of closed value dates in memory, counting each side
 */
public record HistorySource(Path snapshot, SharedTail tail, int pastTradesMax) {
  /** About 15 MB. */
  private static final int PAST_TRADES_MAX = 50_000;

  public HistorySource(Path snapshot, SharedTail tail) {
    this(snapshot, tail, PAST_TRADES_MAX);
  }
}
