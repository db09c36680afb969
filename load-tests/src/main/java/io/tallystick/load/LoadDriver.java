package io.tallystick.load;

import io.tallystick.load.driver.DriverCommand;

/** The load driver's process: {@code load-tests/driver --help}. */
public final class LoadDriver {
  private LoadDriver() {}

  public static void main(String[] arguments) {
    new DriverCommand().executeAndExit(arguments);
  }
}
