package io.tallystick.account.cluster;

import akka.actor.ActorRef;
import akka.actor.ActorSystem;
import akka.actor.Address;
import akka.cluster.Cluster;
import akka.cluster.Member;
import akka.cluster.sharding.ShardCoordinator;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import scala.collection.immutable.IndexedSeq;
import scala.collection.immutable.Map;
import scala.collection.immutable.Set;
import scala.collection.immutable.Set$;
import scala.concurrent.ExecutionContext;
import scala.concurrent.Future;
import scala.concurrent.Future$;
import scala.jdk.javaapi.CollectionConverters;
import scala.jdk.javaapi.FutureConverters;

/**
 * Assigns shards to the node with the fewest, like Akka, but never to an unreachable one, where
 * they would be stuck until that node is removed. While any node is unreachable no shards move.
 */
final class ReachableAllocation implements ShardCoordinator.ActorSystemDependentAllocationStrategy {
  /** No absolute limit on the shards that move in one round; 0 would move them one at a time. */
  private static final int MOVED_MAX = Integer.MAX_VALUE;

  /** Fraction of all shards that move in one round, since their accounts must submit new claims. */
  private static final double MOVED_SHARE_MAX = 0.2;

  private final ShardCoordinator.ShardAllocationStrategy least =
      ShardCoordinator.ShardAllocationStrategy$.MODULE$.leastShardAllocationStrategy(
          MOVED_MAX, MOVED_SHARE_MAX);

  private final Function<java.util.Set<String>, CompletableFuture<?>> announce;
  private volatile Cluster cluster;

  /** Akka does not count shards as moving during their announcement, and would move them twice. */
  private volatile boolean announcing;

  /**
   * @param announce receives the shards that are about to move; they move once it has completed
   */
  ReachableAllocation(Function<java.util.Set<String>, CompletableFuture<?>> announce) {
    this.announce = announce;
  }

  @Override
  public void start(ActorSystem system) {
    cluster = Cluster.get(system);
    if (least instanceof ShardCoordinator.ActorSystemDependentAllocationStrategy dependent) {
      dependent.start(system);
    }
  }

  @Override
  public Future<ActorRef> allocateShard(
      ActorRef requester, String shard, Map<ActorRef, IndexedSeq<String>> regions) {
    Map<ActorRef, IndexedSeq<String>> reachable = regions;
    for (Member member : cluster.state().getUnreachable()) {
      reachable = without(reachable, member.address());
    }
    return least.allocateShard(requester, shard, reachable.isEmpty() ? regions : reachable);
  }

  private static Map<ActorRef, IndexedSeq<String>> without(
      Map<ActorRef, IndexedSeq<String>> regions, Address node) {
    Map<ActorRef, IndexedSeq<String>> rest = regions;
    for (ActorRef region : CollectionConverters.asJava(regions).keySet()) {
      if (region.path().address().equals(node)) {
        rest = rest.removed(region);
      }
    }
    return rest;
  }

  @Override
  public Future<Set<String>> rebalance(
      Map<ActorRef, IndexedSeq<String>> regions, Set<String> inProgress) {
    // Every node must confirm a move, so an unreachable one would delay it.
    return cluster.state().getUnreachable().isEmpty() && !announcing
        ? least
            .rebalance(regions, inProgress)
            .flatMap(this::announced, ExecutionContext.parasitic$.MODULE$)
        : Future$.MODULE$.successful(Set$.MODULE$.empty());
  }

  private Future<Set<String>> announced(Set<String> moving) {
    if (moving.isEmpty()) {
      return Future$.MODULE$.successful(moving);
    }
    announcing = true;
    return FutureConverters.asScala(
        announce
            .apply(CollectionConverters.asJava(moving))
            .whenComplete((done, problem) -> announcing = false)
            .thenApply(done -> moving));
  }
}
