package io.tallystick.campaign.nodes;

import com.fasterxml.jackson.databind.JsonNode;
import io.tallystick.base.process.Launcher;
import io.tallystick.base.process.NodeProcess;
import io.tallystick.campaign.error.CampaignError;
import io.tallystick.campaign.nodes.GatewayRun.Way;
import io.tallystick.load.process.GroupPlan;
import io.tallystick.load.process.Network;
import io.tallystick.load.process.NodeGroup;
import io.tallystick.load.process.Repetitions;
import io.tallystick.load.process.Required;
import java.io.IOException;
import java.net.URI;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Applies the same load to a group's leader, to a follower, and to both kinds of gateways in front
 * of the group, one after another.
 */
final class GatewayMeasurement {
  /** Many transfers per request, and one. */
  private static final List<String> SCENARIOS = List.of("bulk-uniform", "json-single");

  private static final String FIRST_GATEWAY = "101";

  private final NodesOptions options;
  private final long seed;
  private final Launcher command;
  private final GroupPlan plan;
  private final Consumer<GatewayRun> done;
  private long run;

  /**
   * @param done receives each run when it ends
   */
  GatewayMeasurement(
      NodesOptions options,
      long seed,
      Launcher command,
      GroupPlan plan,
      Consumer<GatewayRun> done) {
    this.options = options;
    this.seed = seed;
    this.command = command;
    this.plan = plan;
    this.done = done;
  }

  GatewayTable measure() throws IOException {
    try (NodeGroup group = NodeGroup.start(plan, command, Network.LOOPBACK, true)) {
      int leader = group.awaitLeader();
      Map<Way, NodeProcess> ways = new EnumMap<>(Way.class);
      ways.put(Way.LEADER, group.process(leader));
      ways.put(Way.FOLLOWER, group.process(leader % plan.nodes() + 1));
      String ledger = plan.urls().stream().map(URI::toString).collect(Collectors.joining(","));
      try (NodeProcess member =
              gateway(1, "--node", FIRST_GATEWAY, "--peers", plan.peers(Network.LOOPBACK));
          NodeProcess relay = gateway(2, "--ledger-url", ledger)) {
        ways.put(Way.MEMBER, member);
        ways.put(Way.RELAY, relay);
        for (NodeProcess each : List.of(member, relay)) {
          Required.that(
              each.awaitReady(NodeProcess.START_MS_MAX),
              CampaignError.GATEWAY_NOT_READY,
              each.lastLine());
        }
        List<GatewayRun> runs = runs(ways);
        Required.that(
            group.awaitLeader() == leader,
            CampaignError.LEADER_CHANGED,
            "node " + leader + " lost leadership during the measurement");
        return new GatewayTable(runs);
      }
    }
  }

  /** Gateways 1 and 2 listen on the last two ports below those of remoting. */
  private NodeProcess gateway(int number, String... more) {
    List<String> arguments = new ArrayList<>(List.of("--role", "gateway"));
    arguments.addAll(List.of(more));
    return NodeProcess.start(
        command.withJavaOptions(plan.javaOptions()),
        plan.file("gateway-" + number),
        plan.ports().remoting(1) - number,
        plan.file("gateway-" + number + ".log"),
        arguments);
  }

  private List<GatewayRun> runs(Map<Way, NodeProcess> ways) throws IOException {
    List<GatewayRun> runs = new ArrayList<>();
    for (String scenario : SCENARIOS) {
      for (NodeProcess way : ways.values()) {
        if (options.warmUpSeconds > 0) {
          load(scenario, options.warmUpSeconds, way);
        }
      }
      for (int repetition = 1; repetition <= options.repeat; repetition++) {
        for (Way way : Repetitions.order(List.of(Way.values()), repetition)) {
          JsonNode figures = load(scenario, options.seconds, ways.get(way));
          GatewayRun made = new GatewayRun(scenario, way, repetition, figures);
          done.accept(made);
          runs.add(made);
        }
      }
    }
    return runs;
  }

  private JsonNode load(String scenario, int seconds, NodeProcess asked) throws IOException {
    run++;
    return new DrivenLoad(scenario, seconds, 0, seed + run).on(asked.url(), asked.pid());
  }
}
