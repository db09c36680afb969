package io.tallystick.node.directory;

import akka.actor.Address;
import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Props;
import io.tallystick.cluster.membership.ClusterMembers;
import io.tallystick.ordering.transport.PeerAddresses;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * All nodes of the cluster, with the roles and HTTP addresses that they announced. Thread-safe;
 * reads never block.
 */
public final class ClusterDirectory implements PeerAddresses, AutoCloseable {
  private final DirectorySettings settings;
  private final ActorRef<DirectoryCommand> actor;
  private final Shown shown;

  private ClusterDirectory(
      DirectorySettings settings, ActorRef<DirectoryCommand> actor, Shown shown) {
    this.settings = settings;
    this.actor = actor;
    this.shown = shown;
  }

  /** State shared between the actor and other threads. */
  static final class Shown {
    volatile List<DirectoryEntry> entries = List.of();
  }

  /**
   * Starts the actor {@code directory-GROUP}.
   *
   * @param self this node's current card, or null if there is nothing to announce; evaluated at
   *     every beat
   */
  public static ClusterDirectory start(
      ActorSystem<?> system,
      DirectorySettings settings,
      Supplier<NodeCard> self,
      ClusterMembers members) {
    Shown shown = new Shown();
    return new ClusterDirectory(
        settings,
        system.systemActorOf(
            DirectoryActor.create(settings, self, members, shown),
            settings.actorName(),
            Props.empty()),
        shown);
  }

  /** All known nodes by number, including this one. */
  public List<DirectoryEntry> entries() {
    return shown.entries;
  }

  /** The addresses of all known nodes, including this one. */
  public Set<Address> addresses() {
    return shown.entries.stream().map(DirectoryEntry::address).collect(Collectors.toSet());
  }

  /** Whether the node was heard from recently. */
  public boolean isReachable(DirectoryEntry entry) {
    return entry.silentMs(System.nanoTime()) <= settings.silentMsMax();
  }

  /**
   * The leader: the reachable node that claims to lead in the newest term known to any reachable
   * node. Empty if there is none, as during an election.
   */
  public Optional<DirectoryEntry> leader() {
    return Replicas.leader(reachable());
  }

  /** Reachable nodes with a replica: the leader, then voters, then learners. */
  public List<DirectoryEntry> replicas() {
    return Replicas.inOrder(reachable());
  }

  private List<DirectoryEntry> reachable() {
    return shown.entries.stream().filter(this::isReachable).toList();
  }

  @Override
  public Address addressOf(int node) {
    return shown.entries.stream()
        .filter(entry -> entry.card().node() == node)
        .map(DirectoryEntry::address)
        .findFirst()
        .orElse(null);
  }

  @Override
  public void close() {
    actor.tell(DirectoryCommand.Signal.STOP);
  }
}
