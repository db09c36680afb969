package io.tallystick.load.process;

import io.tallystick.base.ErrorCode;

/** Preconditions of a measurement. */
public final class Required {
  private Required() {}

  /** Ends the measurement with UNAVAILABLE and {@code code} unless the condition holds. */
  public static void that(boolean holds, ErrorCode code, String message) {
    if (!holds) {
      throw code.error(message);
    }
  }
}
