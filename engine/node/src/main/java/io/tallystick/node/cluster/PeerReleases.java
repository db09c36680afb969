package io.tallystick.node.cluster;

import akka.actor.Address;
import io.tallystick.ordering.transport.PeerAddresses;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;

/**
 * Which nodes can read the messages that were added after 0.6: packets, return paths and the times
 * of stages. Those changed no stored format, so a node reports them apart from its format, before
 * each announcement. Thread-safe; the questions take no lock.
 *
 * <p>No node gets the new messages while a member is known to run an earlier release. A member that
 * has not been heard since this node started does not count: its announcement precedes its work.
 */
final class PeerReleases {
  /** The messages that this release can read. */
  static final int MESSAGES = 1;

  /** A node may have restarted with an earlier release since its last report. */
  static final long REPORT_NANOS_MAX = TimeUnit.SECONDS.toNanos(3);

  private final PeerAddresses addresses;
  private final IntPredicate isMember;
  private final Map<Integer, Long> reportedNanos = new HashMap<>();
  private final Set<Integer> earlier = new HashSet<>();

  private volatile boolean noneIsEarlier = true;
  private volatile Set<Address> current = Set.of();

  PeerReleases(PeerAddresses addresses, IntPredicate isMember) {
    this.addresses = addresses;
    this.isMember = isMember;
  }

  synchronized void reported(int node, int messages, long nowNanos) {
    if (messages >= MESSAGES) {
      reportedNanos.put(node, nowNanos);
      earlier.remove(node);
    }
    refresh(nowNanos);
  }

  /** A node announced itself, which earlier releases also do. */
  synchronized void announced(int node, long nowNanos) {
    refresh(nowNanos);
    if (!reportedNanos.containsKey(node) && earlier.add(node)) {
      refresh(nowNanos);
    }
  }

  /** Call it every second. */
  synchronized void refresh(long nowNanos) {
    reportedNanos.values().removeIf(atNanos -> nowNanos - atNanos > REPORT_NANOS_MAX);
    noneIsEarlier = earlier.stream().noneMatch(isMember::test);
    current =
        reportedNanos.keySet().stream()
            .map(addresses::addressOf)
            .filter(address -> noneIsEarlier && address != null)
            .collect(Collectors.toUnmodifiableSet());
  }

  /** Whether no member is known to run an earlier release. */
  boolean noneIsEarlier() {
    return noneIsEarlier;
  }

  /** Whether a node gets the new messages. */
  boolean isCurrent(Address node) {
    return current.contains(node);
  }
}
