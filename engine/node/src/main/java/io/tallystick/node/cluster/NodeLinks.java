package io.tallystick.node.cluster;

import akka.actor.Address;
import akka.actor.typed.ActorSystem;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import io.tallystick.cluster.forward.ForwardingIntake;
import io.tallystick.cluster.lanes.Connectivity;
import io.tallystick.cluster.lanes.Lane;
import io.tallystick.cluster.lanes.LaneWork;
import io.tallystick.cluster.lanes.Lanes;
import io.tallystick.cluster.link.DirectLinks;
import io.tallystick.cluster.membership.ClusterMembers;
import io.tallystick.cluster.wire.OwnAddress;
import io.tallystick.cluster.wire.SentMessages;
import io.tallystick.config.NodeSettings;
import io.tallystick.ordering.Ordering;
import io.tallystick.ordering.OrderingStatus;
import io.tallystick.ordering.raft.FollowerStatus;
import io.tallystick.ordering.raft.ReplicaId;
import io.tallystick.ordering.raft.TransitTime;
import io.tallystick.ordering.transport.PeerDirectory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Supplier;

/** A replica's connections to the other nodes: which of them work, and their meters. */
final class NodeLinks implements Connectivity, AutoCloseable {
  private static final Duration METERS_INTERVAL = Duration.ofSeconds(5);

  private final ActorSystem<?> system;
  private final int self;
  private final PeerDirectory directory;
  private final Sources sources;
  private final Lanes lanes;
  private final Address ownAddress;

  /** Probing begins before the replica has opened, so each of these is empty at first. */
  record Sources(
      Supplier<Optional<Ordering>> ordering,
      Supplier<Optional<ForwardingIntake>> forwarding,
      Supplier<Optional<DirectLinks>> direct,
      ClusterMembers gateways) {}

  NodeLinks(
      ActorSystem<?> system,
      int self,
      NodeSettings settings,
      PeerDirectory directory,
      Sources sources) {
    this.system = system;
    this.self = self;
    this.directory = directory;
    this.sources = sources;
    this.ownAddress = OwnAddress.of(system);
    this.lanes =
        new Lanes(
            system,
            settings.group().name(),
            settings.log().electionTimeoutMaxMs(),
            this::probed,
            this::work);
  }

  private List<Integer> replicas() {
    return sources.ordering.get().stream()
        .flatMap(ordering -> ordering.membership().all().stream())
        .map(ReplicaId::node)
        .filter(node -> node != self)
        .distinct()
        .toList();
  }

  private Set<Address> probed() {
    Set<Address> nodes = new HashSet<>(directory.all().values());
    nodes.addAll(sources.gateways.others());
    return nodes;
  }

  /** Entries or batches for a follower, or bodies for the leader. */
  private LaneWork work(Address node) {
    OrderingStatus order =
        sources.ordering.get().map(Ordering::status).orElse(OrderingStatus.OPENING);
    for (FollowerStatus follower : order.followers()) {
      if (isAt(follower.replica(), node)) {
        if (follower.behind()) {
          return LaneWork.UNKNOWN;
        }
        // Entries on the direct link prove nothing about the lane.
        return hasDirectLink(follower.replica().node())
            ? LaneWork.NONE
            : new LaneWork(follower.matchIndex(), TransitTime.ms(follower.unconfirmedBytes()));
      }
    }
    if (order.leader() == null || !isAt(order.leader(), node)) {
      return LaneWork.NONE;
    }
    return sources
        .forwarding
        .get()
        .map(
            intake ->
                new LaneWork(intake.bodiesConfirmed(), TransitTime.ms(intake.bytesInFlight())))
        .orElse(LaneWork.NONE);
  }

  private boolean hasDirectLink(int node) {
    return sources.direct.get().filter(links -> links.carries(node)).isPresent();
  }

  private boolean isAt(ReplicaId replica, Address node) {
    return node.equals(directory.addressOf(replica.node()));
  }

  @Override
  public boolean reaches(Address node) {
    return !lanes.isSilent(node, Lane.ORDINARY);
  }

  @Override
  public Optional<Address> leader() {
    return sources
        .ordering
        .get()
        .map(ordering -> ordering.status().leader())
        .map(leader -> leader.node() == self ? ownAddress : directory.addressOf(leader.node()));
  }

  @Override
  public boolean reachesLeader() {
    return sources
        .forwarding
        .get()
        .filter(intake -> intake.notReadyBecause().isEmpty())
        .isPresent();
  }

  @Override
  public boolean reachesAll() {
    return replicas().stream().allMatch(node -> isUp(node, Lane.ORDINARY));
  }

  boolean isConfirmed(Address node) {
    return lanes.isConfirmed(node);
  }

  /** Bodies take the large lane, but the ordinary one shows a broken link sooner. */
  boolean carriesBodiesTo(int node) {
    return isUp(node, Lane.LARGE) && isUp(node, Lane.ORDINARY);
  }

  private boolean isUp(int node, Lane lane) {
    Address address = directory.addressOf(node);
    return address != null && !lanes.isSilent(address, lane);
  }

  /** Adds the meters, which follow added and removed nodes until the actor system ends. */
  void meters(MeterRegistry registry) {
    FunctionCounter.builder("tallystick.cluster.lane.reconnects", lanes, Lanes::reconnects)
        .description("Times that a peer responded again after its connections were replaced")
        .register(registry);
    FunctionCounter.builder("tallystick.cluster.messages", SentMessages.of(system), LongAdder::sum)
        .description("Messages that this node has sent to other nodes")
        .register(registry);
    MultiGauge up =
        MultiGauge.builder("tallystick.cluster.lane.up")
            .description("1 if the peer responds to probes on this lane, otherwise 0")
            .register(registry);
    MultiGauge direct =
        MultiGauge.builder("tallystick.cluster.link.up")
            .description("1 if entries take the direct link to the peer, otherwise 0")
            .register(registry);
    Runnable follow =
        () -> {
          up.register(rows());
          direct.register(replicas().stream().map(this::linkRow).toList());
        };
    system
        .scheduler()
        .scheduleWithFixedDelay(Duration.ZERO, METERS_INTERVAL, follow, system.executionContext());
  }

  private MultiGauge.Row<?> linkRow(int node) {
    return MultiGauge.Row.of(
        Tags.of("peer", Integer.toString(node)), () -> hasDirectLink(node) ? 1 : 0);
  }

  private List<MultiGauge.Row<?>> rows() {
    List<MultiGauge.Row<?>> rows = new ArrayList<>();
    for (int node : replicas()) {
      for (Lane lane : Lane.values()) {
        rows.add(
            MultiGauge.Row.of(
                Tags.of("peer", Integer.toString(node), "lane", lane.label()),
                () -> isUp(node, lane) ? 1 : 0));
      }
    }
    return rows;
  }

  @Override
  public void close() {
    lanes.close();
  }
}
