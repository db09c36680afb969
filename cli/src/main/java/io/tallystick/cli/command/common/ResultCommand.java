package io.tallystick.cli.command.common;

import picocli.CommandLine.Mixin;

/** Base class of commands that print their result as text, or with {@code --json} as JSON. */
public abstract class ResultCommand extends ConsoleCommand {
  @Mixin protected final OutputOption output = new OutputOption();
}
