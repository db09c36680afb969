package io.tallystick.fx.club.settle;

import io.tallystick.fx.trades.book.MatchedTrade;
import java.util.List;

/**
 * Result of a settlement run.
 *
 * @param settled trades settled by this run, in order
 * @param waiting trades of open value dates that have to wait, in order of capture
 */
public record SettlementRun(List<MatchedTrade> settled, List<Waiting> waiting) {
  /** A run without any trades. */
  public static final SettlementRun NOTHING = new SettlementRun(List.of(), List.of());

  public SettlementRun {
    settled = List.copyOf(settled);
    waiting = List.copyOf(waiting);
  }
}
