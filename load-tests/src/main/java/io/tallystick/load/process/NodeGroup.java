package io.tallystick.load.process;

import com.fasterxml.jackson.databind.JsonNode;
import com.typesafe.config.ConfigUtil;
import io.tallystick.api.status.StatusDocument;
import io.tallystick.base.TallystickException;
import io.tallystick.base.process.Launcher;
import io.tallystick.base.process.LogEnd;
import io.tallystick.base.process.NodeProcess;
import io.tallystick.base.process.Waiting;
import io.tallystick.cli.cluster.ClusterProbe;
import io.tallystick.cli.cluster.ClusterView;
import io.tallystick.cli.cluster.MemberChanges;
import io.tallystick.cli.cluster.Members;
import io.tallystick.cli.cluster.NodeView;
import io.tallystick.client.ApiClient;
import io.tallystick.client.ClientOptions;
import io.tallystick.client.LedgerClient;
import io.tallystick.config.tls.ClientTls;
import io.tallystick.load.error.LoadError;
import io.tallystick.settlement.SettlementError;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.stream.Collectors;

/**
 * Real nodes of one group, each in a child process, started like {@code ./tallystick cluster
 * start}. Not thread-safe.
 */
public final class NodeGroup implements AutoCloseable {
  /** Several JVMs start at once, perhaps on a busy machine. */
  public static final long START_MS_MAX = 600_000;

  private static final long LEADER_MS_MAX = 120_000;

  /** Pause between two scrapes of metrics, which cost a node much more than its status. */
  private static final long SCRAPE_MS = 300;

  private static final String SETTINGS = "include classpath(\"three-local-nodes.conf\")\n";

  private static final String TLS_SETTINGS =
      """
      include classpath("tallystick-tls.conf")
      tallystick.http.tls.client-ca = ${tallystick-tls.folder}"/ca.crt"
      tallystick.security.client-certificates = on
      tallystick-tls.folder = %s
      """;

  private final GroupPlan plan;
  private final Network network;
  private final SharedCassandra cassandra;
  private final Map<Integer, NodeProcess> processes = new ConcurrentSkipListMap<>();
  private final Map<Integer, ApiClient> clients = new TreeMap<>();
  private final Map<Integer, Launcher> launchers = new TreeMap<>();
  private final Thread onExit = new Thread(this::killAll, "kill-nodes");

  private NodeGroup(GroupPlan plan, Launcher launcher, Network network, SharedCassandra cassandra) {
    this.plan = plan;
    this.network = network;
    this.cassandra = cassandra;
    for (int node : plan.numbers()) {
      clients.put(node, client(plan, node, ClusterProbe.ANSWER_TIMEOUT));
      launchers.put(node, launcher);
    }
  }

  private static ApiClient client(GroupPlan plan, int node, Duration timeout) {
    if (plan.operator().isEmpty()) {
      return new ApiClient(plan.url(node), timeout);
    }
    ClientOptions signed =
        ClientOptions.of(plan.url(node))
            .signedBy(plan.operator().get())
            .answerWithin(timeout)
            .retryFor(Duration.ZERO);
    return LedgerClient.connect(plan.tls().map(ClientTls::of).map(signed::over).orElse(signed))
        .api();
  }

  private static String settings(GroupPlan plan, Optional<Path> config) {
    return SETTINGS
        + config
            .map(file -> ConfigUtil.quoteString(file.toAbsolutePath().toString()))
            .map("include required(file(%s))\n"::formatted)
            .orElse("")
        + plan.tls()
            .map(tls -> ConfigUtil.quoteString(tls.resolve("node-1").toString()))
            .map(TLS_SETTINGS::formatted)
            .orElse("");
  }

  /**
   * Starts Cassandra, if requested, and all nodes. Waits until they are ready and one leads.
   *
   * @throws TallystickException {@code group_not_ready}; all processes have been stopped
   */
  public static NodeGroup start(
      GroupPlan plan, Launcher launcher, Network network, boolean withCassandra)
      throws IOException {
    return start(plan, launcher, network, withCassandra, Optional.empty());
  }

  /** The same with a settings file, which overrides the defaults of a cluster on one machine. */
  public static NodeGroup start(
      GroupPlan plan,
      Launcher launcher,
      Network network,
      boolean withCassandra,
      Optional<Path> config)
      throws IOException {
    Files.createDirectories(plan.folder().root());
    Files.writeString(plan.folder().settings(), settings(plan, config));
    SharedCassandra cassandra =
        withCassandra
            ? SharedCassandra.start(
                plan.folder().cassandra(), plan.ports().cql(), plan.ports().storage())
            : null;
    NodeGroup group = new NodeGroup(plan, launcher, network, cassandra);
    Runtime.getRuntime().addShutdownHook(group.onExit);
    try {
      plan.numbers().forEach(group::launch);
      Required.that(
          group.awaitHealthy(START_MS_MAX),
          LoadError.GROUP_NOT_READY,
          "not all nodes became ready: " + group.describe());
      return group;
    } catch (RuntimeException failed) {
      group.close();
      throw failed;
    }
  }

  public GroupPlan plan() {
    return plan;
  }

  public Optional<SharedCassandra> cassandra() {
    return Optional.ofNullable(cassandra);
  }

  /** The arguments of {@code start} and {@code verify} that select the group's journal. */
  public List<String> journalArguments() {
    return cassandra == null
        ? List.of("--without-cassandra")
        : List.of("--cassandra", cassandra.address());
  }

  /** The launcher of a node's next start. */
  public Launcher launcher(int node) {
    return launchers.get(node);
  }

  /** Makes a node run another release from its next start on. */
  public void upgrade(int node, Launcher release) {
    launchers.put(node, release);
  }

  /** Starts a node's process; does not wait for it. */
  public void launch(int node) {
    List<String> arguments =
        new ArrayList<>(List.of("--config", plan.folder().settings().toString()));
    if (plan.nodes() > 1) {
      arguments.addAll(List.of("--node", Integer.toString(node), "--peers", plan.peers(network)));
    }
    arguments.addAll(journalArguments());
    Launcher launcher =
        launcher(node)
            .withJavaOptions(plan.javaOptions())
            .withJavaOptions(network.javaOptions(node));
    processes.put(
        node,
        NodeProcess.start(
            launcher,
            plan.data(node),
            plan.ports().http(node),
            plan.folder().nodeLog(node),
            arguments));
  }

  /** The newest process of a node, which may have ended. */
  public NodeProcess process(int node) {
    return processes.get(node);
  }

  public boolean alive(int node) {
    return processes.containsKey(node) && processes.get(node).alive();
  }

  public boolean allAlive() {
    return plan.numbers().stream().allMatch(this::alive);
  }

  /** The state of all nodes, as {@code cluster status} shows it. */
  public ClusterView view() {
    return new ClusterView(plan.numbers().stream().map(this::view).toList());
  }

  public NodeView view(int node) {
    long pid = alive(node) ? process(node).pid() : 0;
    try {
      return new NodeView(
          node, plan.url(node), pid, StatusDocument.of(clients.get(node).get("/v1/status")), "");
    } catch (TallystickException silent) {
      return new NodeView(node, plan.url(node), pid, null, silent.code());
    }
  }

  private Optional<JsonNode> get(int node, String path) {
    try {
      return Optional.of(clients.get(node).get(path));
    } catch (TallystickException refusedOrSilent) {
      return Optional.empty();
    }
  }

  /** The leader's number; 0 if there is none. */
  public int leader() {
    return view().leader().map(NodeView::node).orElse(0);
  }

  /** Waits for a leader and returns its number. */
  public int awaitLeader() {
    int[] found = {0};
    if (!Waiting.until(() -> (found[0] = leader()) != 0, LEADER_MS_MAX)) {
      throw SettlementError.NO_LEADER.error(
          "no node led within " + LEADER_MS_MAX + " ms: " + describe());
    }
    return found[0];
  }

  /** Requests a transfer of leadership, which the leader may refuse. */
  public void handOver(int to) {
    int leader = leader();
    MemberChanges.handOverTo(
        client(plan, leader == 0 ? to : leader, MemberChanges.HANDOVER_TIMEOUT), to);
  }

  /** Whether a node passes its readiness check. */
  public boolean ready(int node) {
    return get(node, "/health/ready").isPresent();
  }

  /** Whether all nodes are ready and exactly one of them leads. */
  public boolean healthy() {
    return plan.numbers().stream().allMatch(this::ready)
        && view().nodes().stream().filter(NodeView::isLeader).count() == 1;
  }

  /** Waits until {@link #healthy}; false on a timeout, or if a node ended. */
  public boolean awaitHealthy(long timeoutMs) {
    return Waiting.until(() -> healthy() || !allAlive(), timeoutMs) && allAlive();
  }

  /** Whether the leader counts every node as a voting member. */
  public boolean allVote() {
    int leader = leader();
    return leader != 0
        && get(leader, "/v1/cluster")
            .map(Members::of)
            .filter(members -> plan.numbers().stream().allMatch(members::votes))
            .isPresent();
  }

  /**
   * Waits until a node has applied everything that was settled at the time of this call; false on a
   * timeout, or if it ended.
   */
  public boolean awaitCaughtUp(int node, long timeoutMs) {
    long goal = view().settled();
    return Waiting.until(() -> !alive(node) || view(node).applied() >= goal, timeoutMs)
        && alive(node);
  }

  /**
   * Waits until every node sees all nodes up and reachable in the Akka cluster; false on a timeout.
   * A restarted node accepts transfers some seconds before it is a member, and an isolated node may
   * still restart.
   */
  public boolean awaitWhole(long timeoutMs) {
    return Waiting.until(
        () -> plan.numbers().stream().allMatch(node -> inReach(node) == plan.nodes()),
        timeoutMs,
        () -> Waiting.pause(SCRAPE_MS));
  }

  /** Number of members that a node sees as up and reachable; 0 if unknown. */
  private int inReach(int node) {
    String metrics = metrics(node);
    return (int)
        (Gauges.value(metrics, Gauges.CLUSTER_MEMBERS).orElse(0)
            - Gauges.value(metrics, Gauges.CLUSTER_UNREACHABLE).orElse(0));
  }

  /** A node's metrics in Prometheus' text format; empty if it does not respond. */
  public String metrics(int node) {
    try {
      return new String(
          clients.get(node).getBytes("/metrics", "text/plain"), StandardCharsets.UTF_8);
    } catch (TallystickException silent) {
      return "";
    }
  }

  /** Each node's state and its view of the group, for the message of a failure. */
  public String describe() {
    return plan.numbers().stream().map(this::describe).collect(Collectors.joining("; "));
  }

  private String describe(int node) {
    if (!alive(node)) {
      return "node " + node + " has ended: " + LogEnd.lastLine(plan.folder().nodeLog(node));
    }
    NodeView view = view(node);
    return "node %d reaches %d members, status %s, cluster %s"
        .formatted(
            node,
            inReach(node),
            view.reachable() ? view.status() : view.trouble(),
            get(node, "/v1/cluster").map(JsonNode::toString).orElse("unknown"));
  }

  /** Signals all nodes before it waits for any: the last one alone would wait for a majority. */
  public void stopNodes() {
    processes.values().forEach(NodeProcess::askToStop);
    processes.values().forEach(NodeProcess::close);
  }

  /** After Ctrl-C. SIGKILL, since a node may be frozen. */
  private void killAll() {
    processes.values().forEach(NodeProcess::kill);
    cassandra().ifPresent(SharedCassandra::kill);
  }

  @Override
  public void close() {
    stopNodes();
    cassandra().ifPresent(SharedCassandra::close);
    try {
      Runtime.getRuntime().removeShutdownHook(onExit);
    } catch (IllegalStateException ending) {
      // After Ctrl-C the hook is already running and ends everything.
      return;
    }
  }
}
