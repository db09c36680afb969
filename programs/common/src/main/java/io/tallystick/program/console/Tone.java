package io.tallystick.program.console;

import java.util.Locale;

/** How a state is coloured. The text beside it always has the same meaning. */
public enum Tone {
  PLAIN,
  GOOD,
  /** In progress; no action is required. */
  INFO,
  WARN,
  BAD;

  String json() {
    return this == PLAIN ? "quiet" : name().toLowerCase(Locale.ROOT);
  }
}
