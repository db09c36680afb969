package io.tallystick.program.cli;

import java.net.InetSocketAddress;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;

/** The address in a server's pair of options, such as {@code --console} and its host. */
public record ListenAddress(CommandSpec command, String portOption, String hostOption) {
  public static final String LOOPBACK = "127.0.0.1";

  private static final int PORT_MAX = 65_535;

  /** Fails with a usage error unless the port and the host are valid. */
  public InetSocketAddress of(String host, int port) {
    if (port < 0 || port > PORT_MAX) {
      throw usage(portOption + " takes 0 (any free port) to " + PORT_MAX + ", not " + port);
    }
    InetSocketAddress address = new InetSocketAddress(host, port);
    if (address.isUnresolved()) {
      throw usage(hostOption + ' ' + host + " is unknown: give an address of this machine");
    }
    return address;
  }

  public ParameterException usage(String message) {
    return new ParameterException(command.commandLine(), message);
  }
}
