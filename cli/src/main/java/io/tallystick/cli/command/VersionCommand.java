package io.tallystick.cli.command;

import io.tallystick.cli.command.common.ConsoleCommand;
import io.tallystick.options.ExitCode;
import io.tallystick.options.grammar.GroupCommand;
import picocli.CommandLine.Command;

/** {@code version}. */
@Command(
    description = "Print the version and commit of this build.",
    footer = {"", "Example:", "  ./tallystick version"})
final class VersionCommand extends ConsoleCommand {
  @Override
  public Integer call() {
    out().println(GroupCommand.versionText());
    return ExitCode.DONE;
  }
}
