package io.tallystick.cli.command;

import io.tallystick.cli.command.common.ConsoleCommand;
import io.tallystick.options.ExitCode;
import java.util.function.Supplier;
import picocli.AutoComplete;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/** {@code completion}. */
@Command(
    description = "Print a completion script for bash and zsh.",
    footer = {"", "Example:", "  source <(./tallystick completion)"})
final class CompletionCommand extends ConsoleCommand {

  private final Supplier<CommandLine> whole;

  /**
   * @param whole the command line with all commands
   */
  CompletionCommand(Supplier<CommandLine> whole) {
    this.whole = whole;
  }

  @Override
  public Integer call() {
    out().println(AutoComplete.bash("tallystick", whole.get()));
    return ExitCode.DONE;
  }
}
