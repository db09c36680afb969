package io.tallystick.cli.command.common;

import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Base class of options that several commands share. */
public abstract class CommandOptions {
  @Spec(Spec.Target.MIXEE)
  protected CommandSpec spec;

  protected final ParameterException usage(String message) {
    return new ParameterException(spec.commandLine(), message);
  }
}
