package io.tallystick.cli.command.recovery;

import io.tallystick.base.TallystickException;
import io.tallystick.base.TerminalText;
import io.tallystick.cli.command.common.CommandOptions;
import io.tallystick.recovery.options.RestoreOptions;
import io.tallystick.toolkit.format.Times;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/** {@code --until} of {@code recover} and {@code restore}. */
final class UntilOption extends CommandOptions {
  /** A time in nanoseconds has 19 digits. */
  private static final String HEIGHT = "[0-9]{1,18}";

  @Option(
      names = "--until",
      paramLabel = "TIME|HEIGHT",
      description =
          "Keep the history up to and including this height, or this time, such as"
              + " 2026-11-24T10:15:00Z (default: its end).")
  String until;

  RestoreOptions.Until limit() {
    if (until == null) {
      return RestoreOptions.Until.END;
    }
    if (until.matches(HEIGHT)) {
      return RestoreOptions.Until.height(Long.parseLong(until));
    }
    try {
      return RestoreOptions.Until.time(Times.parseNanos(until));
    } catch (TallystickException invalid) {
      throw new ParameterException(
          spec.commandLine(),
          "--until takes a height, or a time with its zone such as 2026-11-24T10:15:00Z, not "
              + TerminalText.of(until),
          invalid);
    }
  }
}
