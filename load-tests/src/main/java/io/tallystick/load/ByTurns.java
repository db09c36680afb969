package io.tallystick.load;

import io.tallystick.load.driver.TurnsCommand;

/** The process of {@code load-tests/by-turns --rounds}. */
public final class ByTurns {
  private ByTurns() {}

  public static void main(String[] arguments) {
    new TurnsCommand().executeAndExit(arguments);
  }
}
