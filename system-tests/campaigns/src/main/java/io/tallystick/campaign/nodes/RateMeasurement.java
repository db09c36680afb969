package io.tallystick.campaign.nodes;

import com.fasterxml.jackson.databind.JsonNode;
import io.tallystick.base.process.Launcher;
import io.tallystick.base.process.Waiting;
import io.tallystick.campaign.error.CampaignError;
import io.tallystick.load.process.GroupPlan;
import io.tallystick.load.process.Network;
import io.tallystick.load.process.NodeGroup;
import io.tallystick.load.process.ProcFs;
import io.tallystick.load.process.Required;
import io.tallystick.persistence.file.FileTree;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * Starts a group with its own Cassandra on a new folder, runs the load driver against the leader,
 * reads the CPU time of every process, and removes the folder. A single node is run like each node
 * of a group: same JVM options, same settings, and a separate Cassandra process.
 */
final class RateMeasurement {
  private static final long LEVEL_MS_MAX = 60_000;
  private static final int DRAIN_SECONDS = 60;

  private final NodesOptions options;
  private final long seed;
  private final Launcher command;
  private final Path folder;

  /**
   * @param folder contains each group's data while it runs
   */
  RateMeasurement(NodesOptions options, long seed, Launcher command, Path folder) {
    this.options = options;
    this.seed = seed;
    this.command = command;
    this.folder = folder;
  }

  RateRun measure(int nodes, int repetition) throws IOException {
    Path here = folder.resolve("rate-" + nodes + "-" + repetition);
    GroupPlan plan = GroupPlan.of(nodes, options.port, here);
    RateRun run;
    try (NodeGroup group = NodeGroup.start(plan, command, Network.LOOPBACK, true)) {
      if (options.warmUpSeconds > 0) {
        drive(group, options.warmUpSeconds, repetition + 1_000L, 0);
      }
      run = measured(group, repetition);
    }
    FileTree.remove(here);
    return run;
  }

  private RateRun measured(NodeGroup group, int repetition) throws IOException {
    int leader = group.awaitLeader();
    long[] before = cpu(group);
    long recordsBefore = records(group, leader);
    JsonNode figures = drive(group, options.seconds, repetition, DRAIN_SECONDS);
    awaitLevel(group);
    long[] after = cpu(group);
    long transfers = records(group, leader) - recordsBefore;
    Required.that(
        group.awaitLeader() == leader,
        CampaignError.LEADER_CHANGED,
        "node " + leader + " lost leadership during the measurement");
    long followers = 0;
    for (int node : group.plan().numbers()) {
      if (node != leader) {
        followers += after[node] - before[node];
      }
    }
    int nodes = group.plan().nodes();
    return new RateRun(
        nodes,
        repetition,
        figures,
        transfers,
        after[leader] - before[leader],
        nodes == 1 ? 0 : followers / (nodes - 1),
        after[0] - before[0]);
  }

  /** CPU time of Cassandra at index 0 and of each node at its number. */
  private static long[] cpu(NodeGroup group) {
    List<Long> pids = new ArrayList<>();
    pids.add(group.cassandra().orElseThrow().pid());
    group.plan().numbers().forEach(node -> pids.add(group.process(node).pid()));
    return pids.stream().mapToLong(RateMeasurement::cpuNanos).toArray();
  }

  private static long cpuNanos(long pid) {
    return ProcFs.cpuNanos(pid)
        .orElseThrow(
            () -> CampaignError.CPU_TIME_UNKNOWN.error("/proc has no CPU time of process " + pid));
  }

  private static long records(NodeGroup group, int node) {
    return Objects.requireNonNull(group.view(node).status()).records();
  }

  /** Waits for the followers, so that their share of the work is included in the CPU time. */
  private static void awaitLevel(NodeGroup group) {
    boolean level = Waiting.until(() -> group.view().level(), LEVEL_MS_MAX);
    Required.that(
        level,
        CampaignError.NOT_LEVEL,
        level ? "" : "the followers did not catch up: " + group.describe());
  }

  private JsonNode drive(NodeGroup group, int seconds, long run, int drainSeconds)
      throws IOException {
    int leader = group.awaitLeader();
    return new DrivenLoad(options.scenario, seconds, drainSeconds, seed + run)
        .on(group.plan().url(leader), group.process(leader).pid());
  }
}
