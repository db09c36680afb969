package io.tallystick.e2e;

import io.tallystick.node.CassandraChoice;
import io.tallystick.node.FreePorts;
import io.tallystick.node.NodeAddress;
import io.tallystick.node.NodeLauncher;
import io.tallystick.node.NodeOptions;
import io.tallystick.node.NodePeers;
import io.tallystick.node.NodeRole;
import io.tallystick.node.RunningNode;
import io.tallystick.node.launch.EmbeddedLauncher;
import java.io.IOException;
import java.net.http.HttpClient;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;
import org.awaitility.Awaitility;

/** Real nodes of one cluster in this process, connected over real sockets. */
final class TestCluster implements AutoCloseable {
  private static final long START_S_MAX = 120;

  private final Path folder;
  private final NodePeers peers;
  private final IntFunction<Optional<Path>> configs;
  private final HttpClient http;
  private final IntFunction<NodeLauncher> launchers;
  private final SortedMap<Integer, TestNode> nodes = new TreeMap<>();

  /** Lists of peers of the nodes that joined later. */
  private final Map<Integer, NodePeers> guests = new TreeMap<>();

  private volatile CassandraChoice cassandra = CassandraChoice.none();
  private final ExecutorService starters = Executors.newCachedThreadPool();

  private TestCluster(
      Path folder,
      NodePeers peers,
      IntFunction<Optional<Path>> configs,
      HttpClient http,
      IntFunction<NodeLauncher> launchers) {
    this.folder = folder;
    this.peers = peers;
    this.configs = configs;
    this.http = http;
    this.launchers = launchers;
  }

  /** Starts this many ledger nodes at the same time, without Cassandra. */
  static TestCluster start(Path folder, int count, Optional<Path> config) throws Exception {
    return start(folder, count, node -> config, TestNode.HTTP);
  }

  /**
   * The same, with a settings file for each node, read at each of its starts, and an HTTP client.
   */
  static TestCluster start(
      Path folder, int count, IntFunction<Optional<Path>> configs, HttpClient http)
      throws Exception {
    return start(folder, count, configs, http, node -> new EmbeddedLauncher());
  }

  /** The same, with a launcher for each node. */
  static TestCluster start(
      Path folder,
      int count,
      IntFunction<Optional<Path>> configs,
      HttpClient http,
      IntFunction<NodeLauncher> launchers)
      throws Exception {
    SortedMap<Integer, NodeAddress> addresses = new TreeMap<>();
    FreePorts ports = new FreePorts();
    for (int node = 1; node <= count; node++) {
      addresses.put(node, new NodeAddress("127.0.0.1", ports.next()));
    }
    TestCluster cluster =
        new TestCluster(folder, new NodePeers(addresses), configs, http, launchers);
    cluster.startAll();
    return cluster;
  }

  private void startAll() throws Exception {
    Map<Integer, CompletableFuture<TestNode>> starting = new TreeMap<>();
    for (int node : peers.addresses().keySet()) {
      starting.put(node, CompletableFuture.supplyAsync(() -> begin(node), starters));
    }
    for (Map.Entry<Integer, CompletableFuture<TestNode>> each : starting.entrySet()) {
      nodes.put(each.getKey(), each.getValue().get(START_S_MAX, TimeUnit.SECONDS));
    }
  }

  private TestNode begin(int node) {
    return begin(node, guests.getOrDefault(node, peers), guests.containsKey(node));
  }

  private TestNode begin(int node, NodePeers list, boolean join) {
    return TestNode.of(
        launchers
            .apply(node)
            .start(
                new NodeOptions(
                    data(node),
                    "127.0.0.1",
                    0,
                    cassandra,
                    false,
                    new NodeOptions.Place(node, NodeRole.LEDGER, list, join, null),
                    configs.apply(node)),
                step -> {}),
        http);
  }

  /** Starts a node without a replica; it is not one of {@link #nodes}. */
  TestNode gateway(int node) {
    return TestNode.of(launchGateway(node), http);
  }

  /** The same, for callers with their own client. */
  RunningNode launchGateway(int node) {
    return new EmbeddedLauncher()
        .start(
            new NodeOptions(
                data(node),
                "127.0.0.1",
                0,
                CassandraChoice.none(),
                false,
                new NodeOptions.Place(node, NodeRole.GATEWAY, peers, false, null),
                configs.apply(node)),
            step -> {});
  }

  Path data(int node) {
    return folder.resolve("node-" + node);
  }

  TestNode node(int number) {
    return nodes.get(number);
  }

  SortedMap<Integer, TestNode> nodes() {
    return nodes;
  }

  /** Stops a node and keeps its folder. */
  void stop(int node) {
    nodes.remove(node).close();
  }

  /** Sets the journal of nodes started from now on; initially there is none. */
  void journalIn(CassandraChoice choice) {
    cassandra = choice;
  }

  /** Starts a stopped node. From then on it restarts on its own when necessary. */
  TestNode start(int node) {
    TestNode started = begin(node);
    nodes.put(node, started);
    starters.submit(started::awaitStop);
    return started;
  }

  /**
   * Admits another ledger node, which is not in the others' lists of peers; {@link #start} starts
   * it.
   */
  void invite(int node) {
    SortedMap<Integer, NodeAddress> all = new TreeMap<>(peers.addresses());
    all.put(node, new NodeAddress("127.0.0.1", new FreePorts().next()));
    guests.put(node, new NodePeers(all));
    String invitation = "{\"node\":%d,\"address\":\"%s\"}".formatted(node, all.get(node));
    TestNode member = nodes.get(nodes.firstKey());
    Awaitility.await()
        .atMost(START_S_MAX, TimeUnit.SECONDS)
        .ignoreExceptions()
        .until(() -> member.post("/v1/cluster/members", invitation).statusCode() == 200);
  }

  /** The same, and starts it; returns once it can vote. */
  TestNode join(int node) {
    invite(node);
    TestNode joined = start(node);
    awaitVote(node);
    return joined;
  }

  /** Returns once a node reports that it can vote. */
  void awaitVote(int node) {
    Awaitility.await()
        .atMost(START_S_MAX, TimeUnit.SECONDS)
        .ignoreExceptions()
        .until(() -> nodes.get(node).get("/metrics").body().contains("\ntallystick_raft_voter 1"));
  }

  /** Starts a stopped node in a separate thread that can be interrupted. */
  Future<TestNode> beginStart(int node) {
    return starters.submit(() -> begin(node));
  }

  /** Transfers leadership to a node; returns once it leads and is ready. */
  void lead(int node) {
    String wanted = "{\"node\":%d}".formatted(node);
    Awaitility.await()
        .atMost(START_S_MAX, TimeUnit.SECONDS)
        .ignoreExceptions()
        .until(
            () ->
                nodes.get(node).post("/v1/cluster/leader", wanted).statusCode() == 200
                    && leader() == node);
  }

  /** The number of the node that reports itself as a ready leader; 0 if none does. */
  int leader() throws IOException, InterruptedException {
    for (Map.Entry<Integer, TestNode> each : nodes.entrySet()) {
      String status = each.getValue().get("/v1/status").body();
      if (status.contains("\"role\":\"leader\"") && status.contains("\"ready\":true")) {
        return each.getKey();
      }
    }
    return 0;
  }

  /** All at the same time, so that none has to take over from another. */
  @Override
  public void close() {
    CompletableFuture.allOf(
            nodes.values().stream()
                .map(node -> CompletableFuture.runAsync(node::close, starters))
                .toArray(CompletableFuture[]::new))
        .join();
    starters.shutdownNow();
  }
}
