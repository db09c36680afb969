package io.tallystick.queue.settle.payment;

import java.util.Locale;

/** States of a payment. */
public enum State {
  WAITING,
  /** Excluded from settlement until it is released. */
  HELD,
  SETTLED,
  CANCELLED,
  EXPIRED;

  /** Whether the state is final. */
  public boolean isLast() {
    return this != WAITING && this != HELD;
  }

  /** The name in output. */
  public String text() {
    return name().toLowerCase(Locale.ROOT);
  }
}
