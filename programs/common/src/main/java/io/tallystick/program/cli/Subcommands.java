package io.tallystick.program.cli;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Supplier;
import picocli.CommandLine;

/**
 * Subcommands of a command. Creating one costs startup time, so only the one that the arguments
 * name is created.
 */
public final class Subcommands {
  private final Map<String, Supplier<Object>> commands = new LinkedHashMap<>();

  /**
   * Adds a command.
   *
   * @param name as typed by users
   * @param command creates the command or its command line
   */
  public Subcommands with(String name, Supplier<Object> command) {
    commands.put(name, command);
    return this;
  }

  /**
   * Adds the subcommands to a command, in order.
   *
   * @param typed the name of one of them; anything else adds all
   */
  public CommandLine below(CommandLine parent, String typed) {
    if (commands.containsKey(typed)) {
      parent.addSubcommand(commands.get(typed).get());
    } else {
      commands.values().forEach(command -> parent.addSubcommand(command.get()));
    }
    return parent;
  }
}
