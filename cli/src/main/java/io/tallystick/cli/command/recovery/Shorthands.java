package io.tallystick.cli.command.recovery;

import io.tallystick.cli.command.common.OutputOption;
import io.tallystick.cli.view.RecoveryView;
import io.tallystick.cli.view.VerifyView;
import io.tallystick.node.NodeLauncher;
import io.tallystick.options.Console;
import io.tallystick.recovery.error.RecoveryError;
import io.tallystick.recovery.options.RecoverOptions;
import io.tallystick.recovery.report.RecoveryReport;

/** Runs {@code recover} for {@code restore}, {@code rebuild} and {@code cluster rebuild}. */
public final class Shorthands {
  private Shorthands() {}

  /** Prints the plan, and fails with {@code epoch_refused} if it has an obstacle. */
  public static void recover(
      NodeLauncher launcher, RecoverOptions options, Console console, OutputOption output) {
    RecoveryReport report =
        VerifyView.withProgress(console, progress -> launcher.recover(options, progress));
    String confirmation = options.applies() ? "recover --apply" : "--discard-later";
    output.print(
        RecoveryView.toJson(report), () -> RecoveryView.print(report, confirmation, console.out()));
    console.out().flush();
    if (!report.obstacles().isEmpty()) {
      throw RecoveryError.EPOCH_REFUSED.error(
          "No epoch was begun; the plan lists the causes. If a remedy names an option that this command lacks, use recover");
    }
  }
}
