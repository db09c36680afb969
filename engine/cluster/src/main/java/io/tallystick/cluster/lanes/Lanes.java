package io.tallystick.cluster.lanes;

import akka.actor.ActorRef;
import akka.actor.Address;
import akka.actor.ExtendedActorSystem;
import akka.actor.PoisonPill;
import akka.actor.Props;
import akka.actor.typed.ActorSystem;
import io.tallystick.cluster.membership.ClusterMembers;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Function;

/**
 * The state of every {@link Lane} to every peer. The probes keep firewalls from forgetting idle
 * connections, and find those that are dead all the same. Thread-safe.
 *
 * <p>All responses return on the peer's ordinary lane. While that is dead, all lanes to the peer
 * are silent here, and the peer reconnects it.
 */
public final class Lanes implements AutoCloseable {
  static final long ROUND_MS = 500;

  /** Added to the election timeout, since a probe may just have been answered when a round ends. */
  private static final int EXTRA_ROUNDS = 2;

  private final Map<Address, PeerLanes> peers = new ConcurrentHashMap<>();
  private final LongAdder reconnects = new LongAdder();
  private final ActorRef prober;

  /**
   * Starts probing.
   *
   * @param electionTimeoutMs the longest; a lane is silent after a second more without a response
   * @param nodes the nodes to probe; this one is skipped
   */
  public Lanes(
      ActorSystem<?> system,
      String group,
      long electionTimeoutMs,
      ClusterMembers nodes,
      Function<Address, LaneWork> work) {
    int silentRounds = Math.toIntExact(electionTimeoutMs / ROUND_MS) + EXTRA_ROUNDS;
    LaneProber.Targets targets = new LaneProber.Targets(group, nodes, work, silentRounds);
    this.prober =
        ((ExtendedActorSystem) system.classicSystem())
            .systemActorOf(
                Props.create(LaneProber.class, () -> new LaneProber(targets, peers, reconnects)),
                "lanes-" + group);
  }

  /** False for a node that is not probed yet. */
  public boolean isSilent(Address node, Lane lane) {
    PeerLanes peer = peers.get(node);
    return peer != null && peer.isSilent(lane);
  }

  /** Whether all lanes to a node have responded recently. */
  public boolean isConfirmed(Address node) {
    PeerLanes peer = peers.get(node);
    return peer != null && peer.isConfirmed();
  }

  /** How often a peer responded again after its connections had been aborted. */
  public long reconnects() {
    return reconnects.sum();
  }

  @Override
  public void close() {
    prober.tell(PoisonPill.getInstance(), ActorRef.noSender());
  }
}
