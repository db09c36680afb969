package io.tallystick.cli.command.recovery;

import io.tallystick.options.ThroughOption;
import io.tallystick.recovery.options.Until;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code --until} and {@code --through} of {@code recover} and {@code restore}. */
final class UntilOption {
  /** A time in nanoseconds has 19 digits. */
  private static final String HEIGHT = "[0-9]{1,18}";

  @Option(
      names = "--until",
      paramLabel = "TIME|HEIGHT",
      description =
          "Keep the history up to and including this height, or this time, such as"
              + " 2026-11-24T10:15:00Z (default: its end).")
  String until;

  @Mixin final ThroughOption through = new ThroughOption();

  Until limit() {
    if (until != null && until.matches(HEIGHT) && !through.isGiven()) {
      return Until.height(Long.parseLong(until));
    }
    return through.endNanos("--until", until).map(Until::time).orElse(Until.END);
  }
}
