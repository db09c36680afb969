package io.tallystick.account.cluster;

import akka.actor.ActorRef;
import akka.actor.ActorSystem;
import akka.actor.Address;
import akka.cluster.Cluster;
import akka.cluster.sharding.ShardCoordinator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import scala.collection.immutable.IndexedSeq;
import scala.collection.immutable.Map;
import scala.collection.immutable.Set;
import scala.concurrent.Future;
import scala.jdk.javaapi.CollectionConverters;
import scala.jdk.javaapi.FutureConverters;

/**
 * Assigns all shards to the Raft leader's node, and moves them there when another node leads. While
 * any node is unreachable, no shards move. Runs on the node of the shard coordinator.
 */
final class LeaderAllocation implements ShardCoordinator.ActorSystemDependentAllocationStrategy {
  /** Akka drops what reaches a shard during its handoff, so its node must stop sending first. */
  @FunctionalInterface
  interface Announcer {
    /** The shards move once the result has completed. */
    CompletableFuture<?> announce(List<Address> nodes, ShardsMoving moving);
  }

  private final ReachableAllocation withoutLeader = new ReachableAllocation();
  private final Supplier<Optional<Address>> leader;
  private final Announcer announcer;
  private volatile Address self;

  /** Akka does not count shards as moving during their announcement, and would move them twice. */
  private volatile boolean announcing;

  LeaderAllocation(Supplier<Optional<Address>> leader, Announcer announcer) {
    this.leader = leader;
    this.announcer = announcer;
  }

  @Override
  public void start(ActorSystem system) {
    self = Cluster.get(system).selfAddress();
    withoutLeader.start(system);
  }

  @Override
  public Future<ActorRef> allocateShard(
      ActorRef requester, String shard, Map<ActorRef, IndexedSeq<String>> regions) {
    return leadersRegion(regions)
        .map(Future::successful)
        .orElseGet(() -> withoutLeader.allocateShard(requester, shard, regions));
  }

  private Optional<ActorRef> leadersRegion(Map<ActorRef, IndexedSeq<String>> regions) {
    Optional<Address> node = leader.get();
    return CollectionConverters.asJava(regions).keySet().stream()
        .filter(region -> node.equals(Optional.of(nodeOf(region))))
        .findAny();
  }

  private Address nodeOf(ActorRef region) {
    Address node = region.path().address();
    return node.hasLocalScope() ? self : node;
  }

  @Override
  public Future<Set<String>> rebalance(
      Map<ActorRef, IndexedSeq<String>> regions, Set<String> inProgress) {
    java.util.Set<String> strays = new HashSet<>();
    Optional<ActorRef> leaders = leadersRegion(regions);
    if (leaders.isPresent() && withoutLeader.reachesAll() && !announcing && inProgress.isEmpty()) {
      CollectionConverters.asJava(regions.removed(leaders.get()))
          .values()
          .forEach(shards -> strays.addAll(CollectionConverters.asJava(shards)));
    }
    Set<String> moving = CollectionConverters.asScala(strays).toSet();
    if (strays.isEmpty()) {
      return Future.successful(moving);
    }
    announcing = true;
    return FutureConverters.asScala(
        announcer
            .announce(
                CollectionConverters.asJava(regions).keySet().stream().map(this::nodeOf).toList(),
                new ShardsMoving(strays.stream().map(Integer::valueOf).toList()))
            .whenComplete((done, problem) -> announcing = false)
            .thenApply(done -> moving));
  }
}
