package io.tallystick.cluster.membership;

import akka.remote.UniqueAddress;
import java.util.HashSet;
import java.util.Set;

/**
 * The runs that were removed from the Akka cluster, and may not know it. Akka drops all their
 * messages, including Raft's, and never tells them. It forgets them after a day, but keeps dropping
 * their messages, so they stay here until the node is a member again.
 */
final class RemovedRuns {
  private final Set<UniqueAddress> unaware = new HashSet<>();
  private Set<UniqueAddress> knownTombstones = Set.of();

  /**
   * Returns the runs to notify.
   *
   * @param tombstones the removed runs that Akka remembers
   */
  Set<UniqueAddress> update(Set<UniqueAddress> tombstones, ClusterView view) {
    tombstones.stream().filter(run -> !knownTombstones.contains(run)).forEach(unaware::add);
    knownTombstones = tombstones;
    for (UniqueAddress member : view.live()) {
      unaware.removeIf(run -> run.address().equals(member.address()));
    }
    return Set.copyOf(unaware);
  }
}
