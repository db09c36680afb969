package io.tallystick.account.cluster;

import akka.actor.ActorRef;
import akka.actor.ActorSystem;
import akka.actor.Address;
import akka.cluster.Cluster;
import akka.cluster.Member;
import akka.cluster.sharding.ShardCoordinator;
import scala.collection.immutable.IndexedSeq;
import scala.collection.immutable.Map;
import scala.collection.immutable.Set;
import scala.collection.immutable.Set$;
import scala.concurrent.Future;
import scala.concurrent.Future$;
import scala.jdk.javaapi.CollectionConverters;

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

  private volatile Cluster cluster;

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
    return reachesAll()
        ? least.rebalance(regions, inProgress)
        : Future$.MODULE$.successful(Set$.MODULE$.empty());
  }

  /** Every node must confirm a move, so an unreachable one would delay it. */
  boolean reachesAll() {
    return cluster.state().getUnreachable().isEmpty();
  }
}
