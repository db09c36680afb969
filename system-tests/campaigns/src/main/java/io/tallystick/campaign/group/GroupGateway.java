package io.tallystick.campaign.group;

import io.tallystick.base.process.Launcher;
import io.tallystick.base.process.NodeProcess;
import io.tallystick.cli.cluster.ClusterPorts;
import io.tallystick.load.process.GroupPlan;
import io.tallystick.load.process.Network;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/**
 * A gateway in front of a group. It has {@code --peers}, or {@code --ledger-url} if requests are
 * signed, since such nodes accept no forwarded bodies from a gateway.
 */
final class GroupGateway implements AutoCloseable {
  private static final String NODE = "101";

  private final GroupPlan plan;
  private NodeProcess process;

  GroupGateway(GroupPlan plan) {
    this.plan = plan;
  }

  /**
   * Stops the gateway if it runs, starts this release at the same URL, and waits until it is ready.
   */
  void start(Launcher release) {
    close();
    List<String> arguments = new ArrayList<>(List.of("--role", "gateway"));
    arguments.addAll(
        plan.operator().isPresent()
            ? List.of(
                "--ledger-url",
                plan.urls().stream().map(URI::toString).collect(Collectors.joining(",")))
            : List.of("--node", NODE, "--peers", plan.peers(Network.LOOPBACK)));
    process =
        NodeProcess.start(
                release.withJavaOptions(plan.javaOptions()),
                plan.file("gateway"),
                url().getPort(),
                plan.file("gateway.log"),
                arguments)
            .requireReady();
  }

  /** The last of the group's HTTP ports, which no node uses. */
  URI url() {
    return plan.url(ClusterPorts.NODE_MAX);
  }

  @Override
  public void close() {
    if (process != null) {
      process.close();
    }
  }
}
