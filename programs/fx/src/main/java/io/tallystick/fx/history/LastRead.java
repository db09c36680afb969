package io.tallystick.fx.history;

import io.tallystick.program.ledger.PublicId;

/**
 * The last transfer that the desk has read.
 *
 * @param transfer the id under which the ledger stores it
 * @param timestampNs its timestamp; 0 if nothing was read
 */
record LastRead(PublicId transfer, long timestampNs) {
  static final LastRead NOTHING = new LastRead(PublicId.NONE, 0);
}
