package io.tallystick.fx.trades.booking;

import io.tallystick.program.ledger.LedgerRecoveries;
import java.time.Instant;
import java.util.Optional;

/** When a group of messages reaches the desk. */
public final class Arrival {
  private final Instant moment;
  private final LedgerRecoveries ledger;
  private Optional<Boolean> followsRecovery = Optional.empty();

  Arrival(Instant moment, LedgerRecoveries ledger) {
    this.moment = moment;
    this.ledger = ledger;
  }

  public Instant moment() {
    return moment;
  }

  /**
   * Whether banks may be resending what a recovery has lost, which lasts until {@code pay-out
   * resume}. Only a late trade causes this read, and only the first of the group.
   */
  public boolean followsRecovery() {
    followsRecovery = followsRecovery.or(() -> Optional.of(ledger.holdsPayOuts()));
    return followsRecovery.orElseThrow();
  }
}
