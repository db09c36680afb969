package io.tallystick.account.cluster;

import akka.actor.Address;
import akka.actor.typed.ActorRef;
import akka.actor.typed.javadsl.ActorContext;
import akka.cluster.ClusterEvent.ClusterDomainEvent;
import akka.cluster.ClusterEvent.MemberEvent;
import akka.cluster.ClusterEvent.MemberRemoved;
import akka.cluster.ClusterEvent.MemberUp;
import akka.cluster.ClusterEvent.ReachabilityEvent;
import akka.cluster.Member;
import akka.cluster.MemberStatus;
import akka.cluster.sharding.typed.ShardingEnvelope;
import akka.cluster.typed.Cluster;
import akka.cluster.typed.Subscribe;
import akka.remote.FailureDetectorRegistry;
import io.tallystick.account.AccountCommand;
import io.tallystick.cluster.lanes.Connectivity;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;

/**
 * Keeps the {@link ShardLocations} of one entity type up to date. Confined to the actor that sends
 * commands to those shards, which passes on its {@link Changed} and {@link ShardReport} messages
 * and calls {@link #askAll} at every {@link #TICK}.
 */
final class ShardWatch {
  static final Duration TICK = Duration.ofMillis(100);

  /** Messages to an actor that watches shards. */
  interface Message {}

  /** Hears of responses that cannot arrive any more. */
  interface Losses {
    Losses IGNORED = new Losses() {};

    /** A shard has moved: its former node responds soon or never. */
    default void moved(int shard, Address home) {}

    /** A node is unreachable, or was removed. */
    default void lost(Address node) {}
  }

  record Changed(ClusterDomainEvent event) implements Message {}

  private final Cluster cluster;
  private final ActorRef<ShardReport> self;
  private final AccountShards shards;
  private final ActorRef<ShardingEnvelope<AccountCommand>> region;
  private final Losses losses;
  private final ShardLocations locations;
  private final Connectivity connectivity;
  private final FailureDetectorRegistry<Address> heartbeats;
  private boolean joined;

  /** Subscribes the actor to the cluster's events. */
  ShardWatch(
      ActorContext<Message> context,
      AccountShards shards,
      ActorRef<ShardingEnvelope<AccountCommand>> region,
      Losses losses,
      Connectivity connectivity) {
    this.connectivity = connectivity;
    this.heartbeats = akka.cluster.Cluster.get(context.getSystem()).failureDetector();
    this.cluster = Cluster.get(context.getSystem());
    this.self = context.getSelf().narrow();
    this.shards = shards;
    this.region = region;
    this.losses = losses;
    this.locations = new ShardLocations(shards.count(), System.nanoTime());
    cluster
        .subscriptions()
        .tell(
            Subscribe.create(
                context.messageAdapter(ClusterDomainEvent.class, Changed::new),
                ClusterDomainEvent.class));
  }

  ShardLocations locations() {
    return locations;
  }

  /** Whether this node was a full member and no longer is, so that it can reach no account. */
  boolean hasLeft() {
    return joined && !isUp();
  }

  /** Whether a broken link may keep this node out of the cluster for as long as it lasts. */
  boolean isKeptOut() {
    return !joined && !connectivity.reachesAll();
  }

  private boolean isUp() {
    return cluster.selfMember().status().equals(MemberStatus.up());
  }

  /** Returns whether the report opens its shard. */
  boolean onReport(ShardReport here) {
    boolean moved = locations.moves(here);
    boolean open = locations.answered(here, System.nanoTime());
    if (open && moved) {
      losses.moved(here.shard(), here.home());
    }
    return open;
  }

  /** Returns whether a new round has begun, in which all shards must be queried. */
  boolean onChanged(Changed changed) {
    long now = System.nanoTime();
    long before = locations.round();
    if (changed.event instanceof ReachabilityEvent) {
      checkLinks(now);
    } else if (changed.event instanceof MemberRemoved removed) {
      locations.removed(removed.member().address(), now);
      if (removed.previousStatus().equals(MemberStatus.down())) {
        losses.lost(removed.member().address());
      }
    } else if (changed.event instanceof MemberUp up
        && up.member().address().equals(cluster.selfMember().address())) {
      joined = true;
      locations.begin(now);
    } else if (changed.event instanceof MemberEvent) {
      locations.unrest(now);
    }
    return locations.round() != before;
  }

  /**
   * Akka calls a member unreachable if any node cannot reach it, but only this node's links matter
   * here.
   */
  private void checkLinks(long nowNanos) {
    var state = cluster.state();
    Set<Address> members = new HashSet<>();
    for (Member member : state.getMembers()) {
      Address node = member.address();
      members.add(node);
      boolean missesHeartbeats =
          state.getUnreachable().contains(member) && !heartbeats.isAvailable(node);
      if (connectivity.reaches(node) && !missesHeartbeats) {
        locations.reachable(node, nowNanos);
      } else if (locations.unreachable(node, nowNanos)) {
        losses.lost(node);
      }
    }
    // The state can still list a member just after the event of its removal.
    locations.retainMembers(members, nowNanos);
  }

  /** Queries all shards in advance, so that each is assigned to a node known here. */
  void askAll() {
    if (!isUp()) {
      return;
    }
    long now = System.nanoTime();
    checkLinks(now);
    for (int shard = 0; shard < shards.count(); shard++) {
      if (locations.ask(shard, now)) {
        ShardQuery where =
            new ShardQuery(self, shard, locations.round(), cluster.selfMember().address());
        region.tell(new ShardingEnvelope<>(AccountShards.witness(shard), where));
      }
    }
  }
}
