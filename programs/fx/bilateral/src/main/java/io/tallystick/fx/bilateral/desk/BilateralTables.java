package io.tallystick.fx.bilateral.desk;

import io.tallystick.fx.trades.book.TradeView;
import io.tallystick.fx.trades.event.LimitsRequested;
import io.tallystick.fx.trades.load.DeskTables;
import io.tallystick.fx.trades.tables.LimitChange;
import io.tallystick.fx.trades.tables.NewTables;
import io.tallystick.fx.trades.tables.TablePolicy;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A bank's own desk limits only its exposure to each counterparty. */
record BilateralTables(DeskTables tables) implements TablePolicy {
  /**
   * The first ones need approval too. A former club's limits meant something else, and count as 0.
   */
  @Override
  public List<LimitChange> aggregateLimits(NewTables fresh) {
    Optional<DeskTables> before = fresh.inForce().filter(one -> one.ownBank().isPresent());
    return before.isEmpty() && fresh.texts().isEmpty()
        ? List.of()
        : LimitChange.ofAggregates(
            before.map(DeskTables::members).orElse(Map.of()), tables.members());
  }

  @Override
  public String aggregateName() {
    return LimitsRequested.EXPOSURE;
  }

  @Override
  public List<LimitChange> shortLimits() {
    return List.of();
  }

  /** The desk may still fix or confirm the end of a trade. */
  @Override
  public boolean needsRows(TradeView trade) {
    return true;
  }
}
