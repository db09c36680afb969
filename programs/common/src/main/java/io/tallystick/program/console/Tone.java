package io.tallystick.program.console;

import com.fasterxml.jackson.annotation.JsonValue;
import java.util.Locale;

/** How a state is coloured. The text beside it always has the same meaning. */
public enum Tone {
  PLAIN,
  GOOD,
  /** In progress; no action is required. */
  INFO,
  WARN,
  BAD;

  @JsonValue
  String json() {
    return this == PLAIN ? "quiet" : name().toLowerCase(Locale.ROOT);
  }
}
