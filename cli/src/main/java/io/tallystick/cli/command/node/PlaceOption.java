package io.tallystick.cli.command.node;

import io.tallystick.base.TallystickException;
import io.tallystick.cli.command.common.CommandOptions;
import io.tallystick.config.NodeAddress;
import io.tallystick.config.NodeOptions;
import io.tallystick.config.NodePeers;
import io.tallystick.config.NodeRole;
import java.util.Locale;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/** The node's place in a cluster: {@code --node}, {@code --peers} and related options. */
public final class PlaceOption extends CommandOptions {
  @Option(
      names = "--node",
      paramLabel = "N",
      defaultValue = "1",
      description = "This node's number in the list of peers (default: ${DEFAULT-VALUE}).")
  public String node;

  @Option(
      names = "--peers",
      paramLabel = "N=HOST:PORT,…",
      description =
          "Remoting addresses of all ledger nodes, including this one; the same list on every node"
              + " (default: a single node).")
  String peers;

  @Option(
      names = "--role",
      paramLabel = "ROLE",
      defaultValue = "ledger",
      description =
          "ledger: holds a replica. gateway: serves HTTP and forwards requests to --peers, without"
              + " being in that list, or to --ledger-url (default: ${DEFAULT-VALUE}).")
  public String role;

  @Option(
      names = "--join",
      description = "Start as a new member, which waits until ./tallystick node add admits it.")
  boolean join;

  @Option(
      names = "--remoting",
      paramLabel = "HOST:PORT",
      description =
          "Remoting address of a gateway (default: "
              + NodeOptions.DEFAULT_HOST
              + " and a free port).")
  String remoting;

  public NodeOptions.Place place() {
    try {
      return new NodeOptions.Place(
          NodePeers.number("node", node),
          parseRole(),
          peers == null ? NodePeers.NONE : NodePeers.parse(peers),
          join,
          remoting == null ? null : NodeAddress.parse("remoting", remoting));
    } catch (TallystickException refused) {
      throw usage(refused.field(), refused.value(), refused.getMessage(), refused);
    }
  }

  private NodeRole parseRole() {
    return switch (role.toLowerCase(Locale.ROOT)) {
      case "ledger" -> NodeRole.LEDGER;
      case "gateway" -> NodeRole.GATEWAY;
      default -> throw usage("role", role, "must be ledger or gateway", null);
    };
  }

  private ParameterException usage(String field, String value, String rule, Throwable cause) {
    String shown = value == null || value.isEmpty() ? "" : " " + value;
    return new ParameterException(spec.commandLine(), "--" + field + shown + ": " + rule, cause);
  }
}
