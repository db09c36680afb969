package io.tallystick.ordering.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tallystick.ordering.OrderingSettings;
import io.tallystick.ordering.raft.Membership;
import io.tallystick.ordering.raft.RaftSettings;
import io.tallystick.ordering.raft.ReplicaId;
import io.tallystick.system.FreePorts;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;

/** Replicas of one group that a test starts and stops, and the payloads that it proposed. */
final class SocketGroup implements AutoCloseable {
  private static final int MIB = 1 << 20;

  /** Longer than any stall of the machine. */
  private static final int STEADY_MS = 15_000;

  /** Running replicas. */
  final Map<ReplicaId, SocketNode> nodes = new TreeMap<>();

  private final Path folder;
  private final PeerDirectory peers = new PeerDirectory("tallystick");
  private final Map<Integer, Integer> ports = new TreeMap<>();

  /** Number of the next payload. */
  private long next;

  SocketGroup(Path folder) {
    this.folder = folder;
  }

  /** Chooses a port for a replica and informs all replicas. */
  void place(ReplicaId id) {
    int port = FreePorts.next();
    ports.put(id.node(), port);
    peers.put(id.node(), "127.0.0.1:" + port);
  }

  SocketNode start(ReplicaId id, Membership initial) throws Exception {
    return start(id, initial, SocketNode.settings(id, initial));
  }

  SocketNode start(ReplicaId id, Membership initial, OrderingSettings settings) throws Exception {
    SocketNode node = start(id, initial, settings, "log-" + id, SocketNode.HISTORY);
    nodes.put(id, node);
    return node;
  }

  /** Starts a replica with its own folder and any history; it is not one of {@link #nodes}. */
  SocketNode start(
      ReplicaId id, Membership initial, OrderingSettings settings, String log, long history)
      throws Exception {
    return SocketNode.start(
        id, ports.get(id.node()), peers, initial, folder.resolve(log), settings, history);
  }

  /**
   * Starts three replicas and lets the second lead, so that no stall of the machine deposes it: the
   * first has a short election timeout, is elected immediately, and hands over; afterwards no
   * replica votes for it.
   */
  SocketNode startSteady(List<ReplicaId> three) throws Exception {
    Membership members = Membership.ofVoters(three);
    for (ReplicaId id : three) {
      place(id);
    }
    for (ReplicaId id : three) {
      OrderingSettings hasty = SocketNode.settings(id, members).withBarrierTimeoutMs(2 * STEADY_MS);
      start(id, members, id.equals(three.get(0)) ? hasty : steady(hasty));
    }
    SocketNode leader = nodes.get(three.get(1));
    await()
        .atMost(Duration.ofSeconds(90))
        .ignoreExceptions()
        .until(
            () -> {
              if (!leader.leads()) {
                get(awaitLeader().ordering.transferLeadership(leader.id));
              }
              return leader.leads();
            });
    return leader;
  }

  private static OrderingSettings steady(OrderingSettings hasty) {
    RaftSettings raft = hasty.raft();
    return hasty.withRaft(
        new RaftSettings(
            raft.heartbeatMs(),
            STEADY_MS,
            2 * STEADY_MS,
            raft.entryBytesMax(),
            raft.appendBytesMax(),
            raft.followerWindowBytes(),
            raft.followerWindowAppends(),
            raft.waitingReadsMax(),
            raft.promotionLagMax()));
  }

  SocketNode awaitLeader() {
    List<SocketNode> found = new ArrayList<>();
    await()
        .atMost(Duration.ofSeconds(60))
        .until(
            () -> {
              found.clear();
              nodes.values().stream().filter(SocketNode::leads).forEach(found::add);
              return found.size() == 1;
            });
    return found.get(0);
  }

  List<SocketNode> followers(SocketNode leader) {
    return nodes.values().stream().filter(node -> node != leader).toList();
  }

  /** Number of proposed payloads, which are numbered from 0. */
  long proposed() {
    return next;
  }

  /** Proposes payloads, each starting with its number. */
  void propose(SocketNode leader, int count, int bytes) throws Exception {
    for (int i = 0; i < count; i++) {
      byte[] payload = ByteBuffer.allocate(bytes).putLong(0, next++).array();
      if (leader.ordering.bytesInFlight() > 16L * MIB) {
        await()
            .atMost(Duration.ofSeconds(60))
            .until(() -> leader.ordering.bytesInFlight() < 8L * MIB);
      }
      get(leader.ordering.propose(payload, 0, bytes));
    }
  }

  static <T> T get(CompletionStage<T> stage) throws Exception {
    return stage.toCompletableFuture().get(30, TimeUnit.SECONDS);
  }

  void assertOneOrder(Collection<SocketNode> replicas, long count) throws Exception {
    List<Long> expected = LongStream.range(0, count).boxed().toList();
    for (SocketNode node : replicas) {
      assertThat(node.settled(0, (int) count)).as("order on %s", node.id).isEqualTo(expected);
    }
  }

  @Override
  public void close() {
    nodes.values().parallelStream().forEach(SocketNode::close);
  }
}
