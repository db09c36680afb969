package io.tallystick.node.launch;

import io.tallystick.base.DaemonThreads;
import io.tallystick.config.CassandraChoice;
import io.tallystick.config.NodeAddress;
import io.tallystick.config.NodeConfiguration;
import io.tallystick.config.NodeOptions;
import io.tallystick.config.NodePeers;
import io.tallystick.config.NodeRole;
import io.tallystick.pipeline.WallClock;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;

/**
 * The temporary nodes of a warm-up: one, or a cluster on loopback. They start and stop at the same
 * time, since each waits for the others.
 */
final class WarmUpNodes implements AutoCloseable {
  /** With three, the followers take turns, as they do under real load. */
  static final int OF_CLUSTER = 3;

  /**
   * An interrupt can leave a half-started actor system behind. So it is only for nodes that wait
   * for one that has failed, and comes later than the slowest start.
   */
  private static final long START_S_MAX = 120;

  private final Queue<LocalNode> started = new ConcurrentLinkedQueue<>();

  /**
   * Returns the nodes' URLs. They may not be ready yet.
   *
   * @param folder for their data
   */
  List<URI> start(Path folder, int count, NodeConfiguration configuration) throws IOException {
    NodePeers peers = count == 1 ? NodePeers.NONE : peers(count);
    ExecutorService threads =
        Executors.newFixedThreadPool(count, DaemonThreads.numbered("warm-up"));
    List<CompletableFuture<Void>> starts = new ArrayList<>();
    for (int node = 1; node <= count; node++) {
      NodeOptions options = options(folder, node, peers);
      starts.add(
          CompletableFuture.runAsync(() -> started.add(start(options, configuration)), threads));
    }
    threads.shutdown();
    await(threads);
    threads.shutdownNow();
    CompletableFuture.allOf(starts.toArray(CompletableFuture<?>[]::new)).join();
    return started.stream().map(LocalNode::url).toList();
  }

  private static LocalNode start(NodeOptions options, NodeConfiguration configuration) {
    return LocalNode.start(
        options,
        configuration,
        WallClock::nowNanos,
        step -> {},
        LocalNode.Cause.PROCESS_STARTED,
        ProcessParts.WARM_UP);
  }

  private static NodeOptions options(Path folder, int node, NodePeers peers) {
    return new NodeOptions(
        folder.resolve("data-" + node),
        NodeOptions.DEFAULT_HOST,
        0,
        CassandraChoice.none(),
        new NodeOptions.Place(node, NodeRole.LEDGER, peers, false, null),
        Optional.empty());
  }

  /** The system chooses the ports, so they are none that a real node is about to use. */
  private static NodePeers peers(int count) throws IOException {
    SortedMap<Integer, NodeAddress> addresses = new TreeMap<>();
    while (addresses.size() < count) {
      try (ServerSocket free =
          new ServerSocket(0, 1, InetAddress.getByName(NodeOptions.DEFAULT_HOST))) {
        NodeAddress address = new NodeAddress(NodeOptions.DEFAULT_HOST, free.getLocalPort());
        if (!addresses.containsValue(address)) {
          addresses.put(addresses.size() + 1, address);
        }
      }
    }
    return new NodePeers(addresses);
  }

  private static void await(ExecutorService threads) {
    try {
      var unused = threads.awaitTermination(START_S_MAX, TimeUnit.SECONDS);
    } catch (InterruptedException stop) {
      Thread.currentThread().interrupt();
    }
  }

  @Override
  public void close() {
    ExecutorService threads = Executors.newCachedThreadPool(DaemonThreads.numbered("warm-up"));
    started.forEach(node -> threads.execute(node::closeWithCluster));
    threads.shutdown();
    await(threads);
  }
}
