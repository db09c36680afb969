package io.tallystick.load.process;

import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;

/** Preconditions of a measurement. */
public final class Required {
  private Required() {}

  /** Ends the measurement with UNAVAILABLE and {@code code} unless the condition holds. */
  public static void that(boolean holds, String code, String message) {
    if (!holds) {
      throw failed(code, message);
    }
  }

  public static TallystickException failed(String code, String message) {
    return TallystickException.of(ErrorKind.UNAVAILABLE, code, message);
  }
}
