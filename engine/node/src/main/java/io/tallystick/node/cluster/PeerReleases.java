package io.tallystick.node.cluster;

import io.tallystick.base.TallystickException;
import io.tallystick.node.error.NodeError;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Which messages the peers read. A replica reports that before each announcement. A gateway sends
 * neither, and a node of 0.6 or earlier only the announcement. Silence therefore proves nothing
 * about a release. Thread-safe.
 */
final class PeerReleases {
  private static final Logger LOG = LoggerFactory.getLogger(PeerReleases.class);

  /** The messages that this release can read: 1 for those of 0.8, 2 with the direct link. */
  static final int MESSAGES = 2;

  /** Another release may have taken a node's place since its last report. */
  private static final long REPORT_NANOS_MAX = TimeUnit.SECONDS.toNanos(3);

  /** Announcements without a report between them that prove an old release; reports can be lost. */
  private static final int UNREPORTED_OF_OLD = 4;

  private record Report(int messages, long atNanos) {}

  private final Map<Integer, Report> reports = new HashMap<>();
  private final Map<Integer, Integer> unreported = new HashMap<>();

  synchronized void reported(int node, int messages, long nowNanos) {
    reports.put(node, new Report(messages, nowNanos));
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
    reports.values().removeIf(report -> nowNanos - report.atNanos > REPORT_NANOS_MAX);
  }

  /** Whether a peer reads all messages of this release. */
  synchronized boolean isCurrent(int node) {
    return reports.containsKey(node) && reports.get(node).messages >= MESSAGES;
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
    return reports.keySet().containsAll(nodes);
  }
}
