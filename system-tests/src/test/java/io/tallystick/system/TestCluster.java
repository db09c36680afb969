package io.tallystick.system;

import io.tallystick.config.NodeAddress;
import io.tallystick.config.NodeOptions;
import io.tallystick.config.NodePeers;
import io.tallystick.config.NodeRole;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.awaitility.Awaitility;

/**
 * Real nodes of one group, numbered from 1, connected over real sockets. Their election timers are
 * long, so that a stall of a busy machine does not depose the leader.
 *
 * <pre>{@code
 * Keyspace journal = SharedCassandra.keyspace();
 * try (TestCluster group = TestCluster.launch(folder, 3, (number, node) -> node.journal(journal))) {
 *   group.kill(group.awaitLeader());
 * }
 * }</pre>
 */
public final class TestCluster implements AutoCloseable {
  private static final long START_S_MAX = 120;

  /** The longest timeouts that the default of {@code cluster.read-barrier-timeout} allows. */
  private static final Map<String, String> LONG_TIMERS =
      Map.of("log.election-timeout-min", "4s", "log.election-timeout-max", "5s");

  /** Completes the setup of a node, before each of its starts. */
  @FunctionalInterface
  public interface Setup {
    void complete(int number, NodeSetup node);
  }

  private final Path folder;
  private final NodePeers peers;
  private final Setup setup;
  private final Function<NodeSetup, TestNode> starter;
  private final SortedMap<Integer, TestNode> nodes = new ConcurrentSkipListMap<>();

  /** Lists of peers of the nodes that joined later. */
  private final Map<Integer, NodePeers> guests = new TreeMap<>();

  private final ExecutorService starters = Executors.newCachedThreadPool();

  private TestCluster(Path folder, int count, Setup setup, Function<NodeSetup, TestNode> starter) {
    SortedMap<Integer, NodeAddress> addresses = new TreeMap<>();
    for (int node = 1; node <= count; node++) {
      addresses.put(node, new NodeAddress("127.0.0.1", FreePorts.next()));
    }
    this.folder = folder;
    this.peers = new NodePeers(addresses);
    this.setup = setup;
    this.starter = starter;
  }

  /** Starts this many ledger nodes in this process. */
  public static TestCluster embed(Path folder, int count) {
    return embed(folder, count, (number, node) -> {});
  }

  public static TestCluster embed(Path folder, int count, Setup setup) {
    return new TestCluster(folder, count, setup, NodeSetup::embed).startAll();
  }

  /** Starts nodes with the default election timers, for a test with the tag {@code elections}. */
  public static TestCluster embedWithRealTimers(Path folder, int count) {
    return embed(folder, count, (number, node) -> LONG_TIMERS.keySet().forEach(node::unset));
  }

  /** Starts this many ledger nodes as processes of the built package. */
  public static TestCluster launch(Path folder, int count, Setup setup) {
    return new TestCluster(folder, count, setup, NodeSetup::launch).startAll();
  }

  /** Only chooses the addresses, for a test that prepares the folders before it starts nodes. */
  public static TestCluster stopped(
      Path folder, int count, Setup setup, Function<NodeSetup, TestNode> starter) {
    return new TestCluster(folder, count, setup, starter);
  }

  public TestCluster startAll() {
    try {
      CompletableFuture.allOf(
              peers.addresses().keySet().stream()
                  .map(node -> CompletableFuture.runAsync(() -> start(node), starters))
                  .toArray(CompletableFuture[]::new))
          .orTimeout(START_S_MAX, TimeUnit.SECONDS)
          .join();
      return this;
    } catch (RuntimeException problem) {
      close();
      throw problem;
    }
  }

  private TestNode begin(int node) {
    return begin(
        new NodeOptions.Place(
            node,
            NodeRole.LEDGER,
            guests.getOrDefault(node, peers),
            guests.containsKey(node),
            null));
  }

  private TestNode begin(NodeOptions.Place place) {
    NodeSetup node = TestNode.in(data(place.node())).place(place).set(LONG_TIMERS);
    setup.complete(place.node(), node);
    return starter.apply(node);
  }

  /** Starts a node without a replica; it is not one of {@link #nodes}. */
  public TestNode gateway(int node) {
    return begin(new NodeOptions.Place(node, NodeRole.GATEWAY, peers, false, null));
  }

  /** The value of {@code --peers}. */
  public NodePeers peers() {
    return peers;
  }

  public Path data(int node) {
    return folder.resolve("node-" + node);
  }

  public TestNode node(int number) {
    return nodes.get(number);
  }

  public SortedMap<Integer, TestNode> nodes() {
    return nodes;
  }

  /** Stops a node and keeps its folder. */
  public void stop(int node) {
    nodes.remove(node).close();
  }

  /** Kills a launched node and keeps its folder. */
  public void kill(int node) {
    try (Running process = nodes.remove(node).process()) {
      process.kill();
    }
  }

  /** Starts a stopped node. From then on it restarts on its own when necessary. */
  public TestNode start(int node) {
    TestNode started = begin(node);
    nodes.put(node, started);
    if (started.isEmbedded()) {
      starters.submit(started::awaitStop);
    }
    return started;
  }

  /**
   * Admits another ledger node, which is not in the others' lists of peers; {@link #start} starts
   * it.
   */
  public void invite(int node) {
    SortedMap<Integer, NodeAddress> all = new TreeMap<>(peers.addresses());
    all.put(node, new NodeAddress("127.0.0.1", FreePorts.next()));
    guests.put(node, new NodePeers(all));
    String invitation = "{\"node\":%d,\"address\":\"%s\"}".formatted(node, all.get(node));
    TestNode member = nodes.get(nodes.firstKey());
    Awaitility.await()
        .atMost(START_S_MAX, TimeUnit.SECONDS)
        .ignoreExceptions()
        .until(() -> member.post("/v1/cluster/members", invitation).statusCode() == 200);
  }

  /** The same, and starts it; returns once it can vote. */
  public TestNode join(int node) {
    invite(node);
    TestNode joined = start(node);
    awaitVote(node);
    return joined;
  }

  /** Returns once a node reports that it can vote. */
  public void awaitVote(int node) {
    Awaitility.await()
        .atMost(START_S_MAX, TimeUnit.SECONDS)
        .ignoreExceptions()
        .until(() -> nodes.get(node).get("/metrics").body().contains("\ntallystick_raft_voter 1"));
  }

  /** Transfers leadership to a node; returns once it leads and is ready. */
  public void lead(int node) {
    String wanted = "{\"node\":%d}".formatted(node);
    Awaitility.await()
        .atMost(START_S_MAX, TimeUnit.SECONDS)
        .ignoreExceptions()
        .until(
            () ->
                nodes.get(node).post("/v1/cluster/leader", wanted).statusCode() == 200
                    && leader() == node);
  }

  /** Waits until a node is a ready leader, and returns its number. */
  public int awaitLeader() {
    return Awaitility.await()
        .atMost(START_S_MAX, TimeUnit.SECONDS)
        .ignoreExceptions()
        .until(this::leader, node -> node != 0);
  }

  /** The number of the node that reports itself as a ready leader; 0 if none does. */
  public int leader() throws IOException, InterruptedException {
    for (Map.Entry<Integer, TestNode> each : nodes.entrySet()) {
      HttpResponse<String> unsigned = each.getValue().get("/v1/status");
      String status =
          unsigned.statusCode() == 401 ? each.getValue().status().toString() : unsigned.body();
      if (status.contains("\"role\":\"leader\"") && status.contains("\"ready\":true")) {
        return each.getKey();
      }
    }
    return 0;
  }

  /** All at the same time, so that none has to take over from another. */
  public void stopAll() {
    CompletableFuture.allOf(
            nodes.values().stream()
                .map(node -> CompletableFuture.runAsync(node::close, starters))
                .toArray(CompletableFuture[]::new))
        .join();
    nodes.clear();
  }

  @Override
  public void close() {
    stopAll();
    starters.shutdownNow();
  }
}
