package io.tallystick.program.ledger;

import io.tallystick.client.RowResult;
import java.util.Optional;

/** Outcome of a payment between a member and its bank. */
public enum PaymentOutcome {
  /** It has moved. */
  DONE,
  /** It had settled before. */
  DONE_BEFORE,
  /** It waits for a second person's approval. */
  WAITING;

  /** The outcome of a chain, by the result of its first row; empty if that row was refused. */
  public static Optional<PaymentOutcome> of(RowResult first) {
    if (first.isWaiting()) {
      return Optional.of(WAITING);
    }
    if (!first.isSettled()) {
      return Optional.empty();
    }
    return Optional.of(first.isCreated() ? DONE : DONE_BEFORE);
  }

  public boolean isWaiting() {
    return this == WAITING;
  }
}
