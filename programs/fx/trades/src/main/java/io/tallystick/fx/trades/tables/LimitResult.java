package io.tallystick.fx.trades.tables;

import io.tallystick.protocol.Id;
import java.util.List;
import java.util.Optional;

/**
 * Result of loading new limits.
 *
 * @param changed limits now in force
 * @param waiting limits that await approval; load them again once they are approved
 * @param approval id of the first transfer awaiting approval
 * @param tablesWait whether the whole change awaits approval
 */
public record LimitResult(
    List<LimitChange> changed,
    List<LimitChange> waiting,
    Optional<Id> approval,
    boolean tablesWait) {
  public LimitResult {
    changed = List.copyOf(changed);
    waiting = List.copyOf(waiting);
  }
}
