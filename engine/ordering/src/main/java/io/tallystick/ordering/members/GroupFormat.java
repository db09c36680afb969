package io.tallystick.ordering.members;

import io.tallystick.ordering.raft.Membership;
import io.tallystick.ordering.raft.ReplicaId;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/**
 * The newest format that every member of the group can read. A group is upgraded one node at a
 * time, and a node with an older release stops when it encounters unknown data. So each node
 * reports every second which format it can read. A newer format is written only once all members,
 * including learners, have reported it, or stored batches already use it. Thread-safe.
 *
 * <p>A format number covers everything that a release added: entries, batches, memberships,
 * messages. Increase {@link #NEWEST} with each change that an earlier release cannot decode or
 * would apply differently.
 */
public final class GroupFormat {
  /** The format of 0.8, where a rolling upgrade starts. Every member can read it. */
  public static final int OLDEST = 6;

  /** Adds participants whose cap is 0 until an operator states one, and partial reversals. */
  public static final int CAPPED = 7;

  /** The newest format that this release writes. */
  public static final int NEWEST = CAPPED;

  private final int self;
  private final Supplier<Membership> members;
  private final Map<Integer, Integer> reports = new ConcurrentHashMap<>();
  private volatile int stored = OLDEST;

  /**
   * @param self number of this node
   * @param members returns the newest members
   */
  public GroupFormat(int self, Supplier<Membership> members) {
    this.self = self;
    this.members = members;
  }

  /** The format of a single node: always the newest. */
  public static GroupFormat alone() {
    GroupFormat format = new GroupFormat(1, () -> null);
    format.stored(NEWEST);
    return format;
  }

  /** A node reported the format that it can read. */
  public void reported(int node, int format) {
    reports.put(node, format);
  }

  /** A stored batch or a settled entry has this format, so every member can read it. */
  public synchronized void stored(int format) {
    if (format > stored) {
      stored = format;
    }
  }

  /** The format to use for writing. */
  public int current() {
    if (stored >= NEWEST) {
      return NEWEST;
    }
    int common = NEWEST;
    for (ReplicaId member : members.get().all()) {
      common = Math.min(common, readBy(member.node()));
    }
    return Math.max(common, stored);
  }

  /** Whether a format can be written. Costs one read if stored batches already use it. */
  public boolean allows(int format) {
    return format <= stored || format <= current();
  }

  /** Whether a node has reported that it cannot read a format. False until it has reported. */
  public boolean isTooNewFor(int node, int format) {
    return format > stored && reports.getOrDefault(node, format) < format;
  }

  private int readBy(int node) {
    return node == self ? NEWEST : reports.getOrDefault(node, OLDEST);
  }

  /**
   * Numbers of the members that keep the group from using the newest format: they run an earlier
   * release, or are down and have not reported yet.
   */
  public List<Integer> waitsFor() {
    if (current() >= NEWEST) {
      return List.of();
    }
    Collection<ReplicaId> all = members.get().all();
    return all.stream()
        .map(ReplicaId::node)
        .filter(node -> readBy(node) < NEWEST)
        .sorted()
        .toList();
  }

  /**
   * The formats reported by the other nodes; stored across restarts. Once the group has used a
   * format above {@link #OLDEST}, this node's number has the format in use, because sealed batches
   * need not show it.
   */
  public Map<Integer, Integer> reports() {
    Map<Integer, Integer> formats = new TreeMap<>(reports);
    if (stored > OLDEST) {
      formats.put(self, stored);
    }
    return formats;
  }

  /** Takes an item of {@link #reports} from before a restart. */
  public void recall(int node, int format) {
    if (node == self) {
      stored(format);
    } else {
      reported(node, format);
    }
  }
}
