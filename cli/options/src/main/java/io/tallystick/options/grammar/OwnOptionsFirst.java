package io.tallystick.options.grammar;

import io.tallystick.options.ConnectionOption;
import java.util.Comparator;
import picocli.CommandLine.Help;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** A command's help, which lists its own options before those of the connection. */
final class OwnOptionsFirst extends Help {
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
    return Comparator.comparing(this::isOfConnection).thenComparing(order);
  }

  private boolean isOfConnection(OptionSpec option) {
    return commandSpec().mixins().values().stream()
        .anyMatch(
            mixin ->
                mixin.userObject() instanceof ConnectionOption && mixin.options().contains(option));
  }
}
