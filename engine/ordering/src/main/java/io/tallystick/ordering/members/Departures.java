package io.tallystick.ordering.members;

import io.tallystick.ordering.raft.Membership;
import io.tallystick.ordering.raft.ReplicaId;
import java.util.Collection;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * Removed replicas that the memberships in a log of format 1 do not list. Each node keeps those
 * that it saw in its own folder, since the log that shows them is deleted in time. Thread-safe.
 */
public final class Departures {
  private final SortedSet<ReplicaId> replicas;
  private final Consumer<Set<ReplicaId>> store;

  /**
   * @param stored what {@code store} last received
   * @param store durably replaces the stored set
   */
  public Departures(Collection<ReplicaId> stored, Consumer<Set<ReplicaId>> store) {
    this.replicas = new TreeSet<>(stored);
    this.store = store;
  }

  /**
   * Stores the departures that only the log shows.
   *
   * @param written the members as the log holds them
   * @param departed all departures that the log shows
   */
  synchronized void record(Membership written, Collection<ReplicaId> departed) {
    SortedSet<ReplicaId> all = new TreeSet<>(replicas);
    departed.stream().filter(replica -> !written.hasLeft(replica)).forEach(all::add);
    if (all.size() > replicas.size()) {
      store.accept(all);
      replicas.addAll(all);
    }
  }

  /** A removal that was lost with its leader leaves the replica a member, so the members decide. */
  synchronized boolean hasLeft(ReplicaId replica, Membership members) {
    return replicas.contains(replica) && !members.contains(replica);
  }
}
