package io.tallystick.campaign.group;

import io.tallystick.base.process.Launcher;
import io.tallystick.base.process.Waiting;
import io.tallystick.campaign.bench.GroupCheck;
import io.tallystick.campaign.history.Findings;
import io.tallystick.campaign.history.HistoryCheck;
import io.tallystick.campaign.history.LoadPlan;
import io.tallystick.campaign.history.LoadSession;
import io.tallystick.campaign.history.NodeClients;
import io.tallystick.client.LedgerClient;
import io.tallystick.load.process.GroupPlan;
import io.tallystick.load.process.NodeGroup;
import java.io.IOException;
import java.io.PrintWriter;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Upgrades the nodes of a group one after another under load. After each upgrade, leadership moves
 * between nodes of both releases, so that each reads what the other writes. A gateway of the
 * earlier release is upgraded last.
 */
final class RollingUpgrade implements AutoCloseable {
  /** A leadership transfer may take long on a busy machine; it is not measured here. */
  private static final long TRANSFER_MS_MAX = 600_000;

  /** One for each node, and one for the gateway. */
  private static final int CLIENTS = 4;

  private static final int ROWS_PER_SECOND = 200;

  private final GroupPlan plan;
  private final Launcher later;
  private final int loadMs;
  private final PrintWriter out;
  private final Findings findings = new Findings();
  private final NodeGroup group;
  private final LoadSession clients;
  private final GroupBench bench;
  private final GroupCheck check;
  private final FormatChecks formats;
  private final GroupGateway gateway;

  /**
   * @param group runs the earlier release
   * @param gateway runs it too
   * @param later the release that each node is upgraded to
   * @param loadMs time under load after each leadership transfer
   */
  RollingUpgrade(
      NodeGroup group, GroupGateway gateway, Launcher later, int loadMs, long seed, PrintWriter out)
      throws IOException {
    this.plan = group.plan();
    this.later = later;
    this.loadMs = loadMs;
    this.out = out;
    this.group = group;
    this.gateway = gateway;
    List<URI> servers = Stream.concat(plan.urls().stream(), Stream.of(gateway.url())).toList();
    this.clients =
        new LoadSession(
            LoadPlan.group(servers).signedBy(plan.operator()), record(), findings, seed);
    this.bench =
        new GroupBench(
            group,
            new SplittableRandom(seed),
            findings,
            clients,
            Optional.empty(),
            Optional.empty());
    this.check = new GroupCheck(group, findings);
    this.formats = new FormatChecks(plan, findings);
  }

  private Path record() {
    return plan.file("requests.rec");
  }

  /** Runs the upgrade and returns the findings. */
  Findings run() throws IOException {

    clients.start(CLIENTS, ROWS_PER_SECOND);
    clients.resume();
    bench.pause(loadMs, loadMs);
    int earlier = formats.newestFormat(1);
    formats.createFounder(1);
    List<Integer> order = bench.leaderLast();
    TreeSet<Integer> waiting = new TreeSet<>(order);
    for (int node : order) {
      upgrade(node);
      waiting.remove(node);
      for (int next : moves(node, waiting)) {
        lead(next);
        formats.requireForwarding(gateway.url(), "while node " + next + " leads");
        if (!waiting.isEmpty()) {
          formats.requireWaiting(node, earlier);
        }
        if (findings.count() > 0) {
          return findings;
        }
      }
      tell("node " + node + " upgraded, " + clients.count("rows") + " rows sent");
      if (!waiting.isEmpty()) {
        rejoin(waiting.last(), node);
      }
    }
    upgradeGateway();
    finish(earlier);
    return findings;
  }

  private void upgrade(int node) {
    bench.note("upgrade node " + node);
    bench.stop(node);
    group.upgrade(node, later);
    bench.startAndAwait(node);
  }

  private void upgradeGateway() {
    bench.note("upgrade the gateway");
    gateway.start(later);
    bench.pause(loadMs, loadMs);
    formats.requireForwarding(gateway.url(), "after its upgrade");
    tell("gateway upgraded, " + clients.count("rows") + " rows sent");
  }

  /** Akka stops a joiner whose settings do not match the cluster's, although Raft accepts it. */
  private void rejoin(int earlier, int leader) {
    String step =
        "node " + earlier + " of the earlier release rejoins while node " + leader + " leads";
    check.awaitWhole("before " + step);
    lead(leader);
    bench.note(step);
    long killedNanos = System.nanoTime();
    group.process(earlier).kill();
    bench.startAndAwait(earlier);
    check.awaitWhole(step);
    requireAlive();
    tell(step + ": " + Waiting.msSince(killedNanos) + " ms, " + findings.count() + " findings");
  }

  /** Leadership moves to the upgraded node, then to a node that is not upgraded, and back. */
  private static List<Integer> moves(int upgraded, TreeSet<Integer> waiting) {
    return waiting.isEmpty() ? List.of(upgraded) : List.of(upgraded, waiting.first(), upgraded);
  }

  private void lead(int node) {
    boolean leads =
        Waiting.until(
            () ->
                !group.allAlive() || group.leader() == node || OrderlyFaults.handOver(bench, node),
            TRANSFER_MS_MAX);
    if (!leads) {
      findings.add("node " + node + " did not become the leader within " + TRANSFER_MS_MAX + " ms");
    }
    bench.pause(loadMs, loadMs);
    requireAlive();
  }

  /** A node exits if it reads data that it does not understand. */
  private void requireAlive() {
    for (int node : plan.numbers()) {
      if (!group.alive(node)) {
        findings.add("node " + node + " exited on its own: " + bench.end(node));
      }
    }
  }

  private void finish(int earlier) throws IOException {
    String when = "after the upgrade";
    clients.quiesce(when);
    check.awaitWhole(when);
    check.awaitLevel(when);
    HistoryCheck history = HistoryCheck.ofGroup(record(), findings, false);
    try (LedgerClient client = NodeClients.of(plan.url(1), plan.operator())) {
      history.check(plan.data(1), client);
    }
    tell(history.rowsChecked() + " acknowledged rows exist, " + history.records() + " records");
    for (int node : plan.numbers()) {
      formats.requireAvailable(node);
    }
    formats.requireFounderKeepsItsCap(1, earlier);
    clients.close();
    gateway.close();
    check.stopAndVerify();
    tell("all nodes verified, head " + check.head());
  }

  private void tell(String text) {
    out.println(text);
    out.flush();
  }

  @Override
  public void close() throws IOException {
    clients.close();
  }
}
