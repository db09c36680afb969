package io.tallystick.fx.desk.history;

import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.PublicId;

/**
 * The last transfer that the desk has read.
 *
 * @param transfer the id under which the ledger stores it
 * @param timestampNs its timestamp; 0 if nothing was read
 */
record LastRead(PublicId transfer, long timestampNs) {
  static final LastRead NOTHING = new LastRead(PublicId.NONE, 0);

  /** Whether the ledger contains the transfer. Another ledger or an older copy does not. */
  boolean isOf(Ledger ledger) {
    return timestampNs == 0
        || ledger
            .find(transfer)
            .filter(settled -> settled.timestampNs() == timestampNs)
            .isPresent();
  }
}
