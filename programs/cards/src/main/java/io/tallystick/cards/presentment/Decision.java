package io.tallystick.cards.presentment;

import io.tallystick.cards.file.Rejection;

/**
 * Decision on a record: either its transfers or a rejection. The other is null.
 *
 * @param chain the transfers to submit
 * @param rejection the reason if there are none
 */
public record Decision(RecordTransfers chain, Rejection rejection) {
  static Decision of(RecordTransfers chain) {
    return new Decision(chain, null);
  }

  /** A record that is not cleared. */
  public static Decision of(Rejection rejection) {
    return new Decision(null, rejection);
  }

  /** Whether the record is accepted. */
  public boolean isAccepted() {
    return chain != null;
  }
}
