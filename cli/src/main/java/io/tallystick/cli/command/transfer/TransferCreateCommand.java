package io.tallystick.cli.command.transfer;

import io.tallystick.options.ExitCode;
import io.tallystick.options.ExplainedFailure;
import io.tallystick.options.Failure;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Unmatched;

/** {@code transfer create}, which users guess from {@code account create}. Sends nothing. */
@Command
public final class TransferCreateCommand implements Runnable {
  @Unmatched List<String> arguments;

  @Override
  public void run() {
    throw new ExplainedFailure(
        new Failure(
            ExitCode.USAGE,
            "usage",
            "transfer has no command create; use transfer submit",
            "See: ./tallystick transfer submit --help"));
  }
}
