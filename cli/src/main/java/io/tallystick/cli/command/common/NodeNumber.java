package io.tallystick.cli.command.common;

import io.tallystick.base.TallystickException;
import io.tallystick.config.NodePeers;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;

/** A node's number as the only argument. */
public final class NodeNumber extends CommandOptions {
  @Parameters(paramLabel = "N", description = "The node's number.")
  public String node;

  public int value() {
    try {
      return NodePeers.number("node", node);
    } catch (TallystickException refused) {
      throw new ParameterException(
          spec.commandLine(), "N " + node + ": " + refused.getMessage(), refused);
    }
  }
}
