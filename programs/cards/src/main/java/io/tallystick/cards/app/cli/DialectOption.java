package io.tallystick.cards.app.cli;

import io.tallystick.iso8583.Dialect;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The dialect of a command that connects to an acceptor as a member. */
final class DialectOption {
  @Option(
      names = "--dialect",
      paramLabel = "SETTINGS",
      description =
          "The link's dialect as in the table links, such as bitmap=binary,numbers=bcd (default: ASCII).")
  String settings = "";

  @Spec(Spec.Target.MIXEE)
  CommandSpec spec;

  Dialect dialect() {
    try {
      return Dialect.parse(settings);
    } catch (IllegalArgumentException e) {
      throw new ParameterException(spec.commandLine(), "--dialect: " + e.getMessage());
    }
  }
}
