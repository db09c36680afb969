package io.tallystick.load;

import io.tallystick.load.compare.CompareCommand;

/** The process that compares with other databases: {@code load-tests/compare --help}. */
public final class Compare {
  private Compare() {}

  public static void main(String[] arguments) {
    new CompareCommand().executeAndExit(arguments);
  }
}
