package io.tallystick.cluster.internals;

import akka.actor.ActorRef;
import akka.actor.Address;
import akka.cluster.Cluster;
import akka.cluster.InternalClusterAction;
import akka.cluster.Reachability;
import akka.cluster.UniqueAddress;
import java.util.Set;
import java.util.function.BiConsumer;
import scala.jdk.javaapi.CollectionConverters;

/** What the public API of Akka's cluster lacks. */
public final class ClusterInternals {

  private ClusterInternals() {}

  /**
   * Passes each observer with a member that it cannot reach. The public state names only the
   * latter.
   */
  public static void forEachBrokenLink(
      Cluster cluster, BiConsumer<UniqueAddress, UniqueAddress> receiver) {
    Reachability reachability = cluster.readView().reachability();
    for (Reachability.Record link : CollectionConverters.asJava(reachability.records())) {
      if (!reachability.isReachable(link.observer(), link.subject())) {
        receiver.accept(link.observer(), link.subject());
      }
    }
  }

  /** The removed members that Akka remembers. */
  public static Set<UniqueAddress> tombstones(Cluster cluster) {
    return CollectionConverters.asJava(cluster.state().memberTombstones());
  }

  /** Asks a member for admission. The public API refuses a second join. */
  public static void joinAgain(Cluster cluster, Address member) {
    cluster
        .system()
        .actorSelection(member + "/system/cluster/core/daemon")
        .tell(
            new InternalClusterAction.Join(
                cluster.selfUniqueAddress(),
                cluster.selfRoles(),
                cluster.selfMember().appVersion()),
            ActorRef.noSender());
  }
}
