package io.tallystick.options.grammar;

import java.util.Comparator;
import java.util.Set;
import picocli.CommandLine.Help;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** A command's help, which lists its own options before those of the connection. */
final class OwnOptionsFirst extends Help {
  private static final Set<String> CONNECTION =
      Set.of("--certificate", "--key", "--participant", "--tls", "--url");

  OwnOptionsFirst(CommandSpec command, ColorScheme colours) {
    super(command, colours);
  }

  @Override
  public Comparator<OptionSpec> createDefaultOptionSort() {
    return ownFirst(super.createDefaultOptionSort());
  }

  @Override
  public String detailedSynopsis(
      int headingLength, Comparator<OptionSpec> order, boolean clusters) {
    return super.detailedSynopsis(headingLength, ownFirst(order), clusters);
  }

  private Comparator<OptionSpec> ownFirst(Comparator<OptionSpec> order) {
    return Comparator.comparing((OptionSpec option) -> CONNECTION.contains(option.longestName()))
        .thenComparing(order);
  }
}
