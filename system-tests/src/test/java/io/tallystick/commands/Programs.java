package io.tallystick.commands;

import io.tallystick.cards.app.cli.CardsCommandLine;
import io.tallystick.cli.command.CommandTree;
import io.tallystick.fx.app.cli.FxCommandLine;
import io.tallystick.load.driver.DriverCommand;
import io.tallystick.options.grammar.CommandRunner;
import io.tallystick.program.cli.ProgramContext;
import io.tallystick.queue.cli.QueueCommandLine;
import java.io.PrintWriter;
import java.io.Writer;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;

/** The command trees of all programs in the package. None of their commands is executed. */
final class Programs {
  private Programs() {}

  static List<CommandSpec> roots() {
    return Stream.concat(
            runners().map(CommandRunner::commands), Stream.of(new CommandLine(new DriverCommand())))
        .map(CommandLine::getCommandSpec)
        .toList();
  }

  /** The engine and the programs that have a grammar. */
  static Stream<CommandRunner> runners() {
    return Stream.of("", "cards", "fx", "queue").map(word -> program(word).orElse(engine()));
  }

  /** Parses the words after {@code ./tallystick}, passing them on as the launcher does. */
  static ParseResult parse(List<String> words) {
    Optional<CommandRunner> program = program(words.get(0));
    List<String> arguments = program.isPresent() ? words.subList(1, words.size()) : words;
    return program.orElse(engine()).parse(arguments.toArray(String[]::new));
  }

  private static CommandRunner engine() {
    return CommandTree.create(context().invocation(), Programs::neverCalled);
  }

  private static Optional<CommandRunner> program(String word) {
    return switch (word) {
      case "cards" -> Optional.of(CardsCommandLine.create(context()));
      case "fx" -> Optional.of(FxCommandLine.create(context()));
      case "queue" -> Optional.of(QueueCommandLine.create(context()));
      default -> Optional.empty();
    };
  }

  private static ProgramContext context() {
    PrintWriter unused = new PrintWriter(Writer.nullWriter());
    return new ProgramContext(unused, unused, at -> neverCalled(), Clock.systemUTC(), Map.of());
  }

  /** The commands below a root that do a job, in the order of the help; not mere groups. */
  static List<CommandSpec> commands(CommandSpec root) {
    return tree(root).filter(one -> one.subcommands().isEmpty()).toList();
  }

  /** The words after {@code ./tallystick}, such as "cards window close". */
  static String name(CommandSpec command) {
    return command.qualifiedName().replaceFirst("^tallystick ?", "");
  }

  private static Stream<CommandSpec> tree(CommandSpec command) {
    Stream<CommandSpec> below =
        command.subcommands().values().stream()
            .distinct()
            .map(CommandLine::getCommandSpec)
            .filter(one -> !one.usageMessage().hidden())
            .flatMap(Programs::tree);
    return Stream.concat(Stream.of(command), below);
  }

  private static <T> T neverCalled() {
    throw new AssertionError("a command was executed");
  }
}
