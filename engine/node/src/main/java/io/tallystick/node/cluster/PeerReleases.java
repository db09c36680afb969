package io.tallystick.node.cluster;

import akka.actor.Address;
import io.tallystick.base.TallystickException;
import io.tallystick.node.error.NodeError;
import io.tallystick.ordering.transport.PeerAddresses;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Which peers report that they read packets, return paths and the times of stages. A replica does
 * so before each announcement. A gateway sends neither, and a node of 0.6 or earlier only the
 * announcement. Silence therefore proves nothing about a release. Thread-safe.
 */
final class PeerReleases {
  private static final Logger LOG = LoggerFactory.getLogger(PeerReleases.class);

  /** The messages that this release can read. */
  static final int MESSAGES = 1;

  /** A gateway may have taken over a node's address since its last report. */
  private static final long REPORT_NANOS_MAX = TimeUnit.SECONDS.toNanos(3);

  /** Announcements without a report between them that prove an old release; reports can be lost. */
  private static final int UNREPORTED_OF_OLD = 4;

  private final PeerAddresses addresses;
  private final Map<Integer, Long> reportedNanos = new HashMap<>();
  private final Map<Integer, Integer> unreported = new HashMap<>();
  private volatile Set<Address> current = Set.of();

  PeerReleases(PeerAddresses addresses) {
    this.addresses = addresses;
  }

  synchronized void reported(int node, long nowNanos) {
    reportedNanos.put(node, nowNanos);
    unreported.remove(node);
    refresh(nowNanos);
  }

  synchronized void announced(int node) {
    if (unreported.merge(node, 1, Integer::sum) == UNREPORTED_OF_OLD) {
      LOG.warn("node {} runs 0.6 or earlier, which cannot share a cluster with this release", node);
    }
  }

  /** Call it every second. */
  synchronized void refresh(long nowNanos) {
    reportedNanos.values().removeIf(atNanos -> nowNanos - atNanos > REPORT_NANOS_MAX);
    current =
        reportedNanos.keySet().stream()
            .map(addresses::addressOf)
            .filter(Objects::nonNull)
            .collect(Collectors.toUnmodifiableSet());
  }

  /** Whether a peer gets packets, return paths and times. Takes no lock. */
  boolean isCurrent(Address peer) {
    return current.contains(peer);
  }

  /**
   * Whether all these nodes have reported; false while the release of one is unknown.
   *
   * @throws TallystickException UNPROCESSABLE, {@code peer_too_old}
   */
  synchronized boolean check(Collection<Integer> nodes) {
    List<Integer> old =
        nodes.stream()
            .filter(node -> unreported.getOrDefault(node, 0) >= UNREPORTED_OF_OLD)
            .sorted()
            .toList();
    if (!old.isEmpty()) {
      throw NodeError.PEER_TOO_OLD.error(
          "A rolling upgrade starts from 0.8, but the nodes "
              + old
              + " run 0.6 or earlier. Upgrade the cluster to 0.8 first, or stop all nodes and start"
              + " them with this release: docs/operate/upgrade/README.md#clusters-before-08");
    }
    return reportedNanos.keySet().containsAll(nodes);
  }
}
