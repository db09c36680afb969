package io.tallystick.ordering.raft;

import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * All memberships in the log, by index. The newest is in force as soon as it is appended; if it is
 * truncated, the previous one is in force again (thesis, section 4.1).
 */
final class MembershipLog {
  /**
   * @param written as the log holds it
   * @param withDepartures also with the departures that follow from the memberships before it. A
   *     log of format 1 does not list them.
   */
  private record Known(Membership written, Membership withDepartures) {}

  private final NavigableMap<Long, Known> byIndex = new TreeMap<>();

  /**
   * @param stored the first entry is the membership with which the log starts
   */
  MembershipLog(NavigableMap<Long, Membership> stored) {
    if (stored.isEmpty()) {
      throw new IllegalArgumentException("a log without any membership");
    }
    stored.forEach((index, members) -> byIndex.put(index, known(members, byIndex.lastEntry())));
  }

  /** The members at index 0 were given, not settled, so they prove no departure. */
  private static Known known(Membership written, Map.Entry<Long, Known> before) {
    return before == null || before.getKey() == 0
        ? new Known(written, written)
        : new Known(written, written.following(before.getValue().withDepartures()));
  }

  Membership latest() {
    return byIndex.lastEntry().getValue().written();
  }

  /** The newest membership, with every departure that this log has shown since it was opened. */
  Membership latestWithDepartures() {
    return byIndex.lastEntry().getValue().withDepartures();
  }

  /** The newest committed membership; {@link #committed(long)} removes earlier ones. */
  Membership committed() {
    return byIndex.firstEntry().getValue().written();
  }

  long latestIndex() {
    return byIndex.lastKey();
  }

  void appended(LogEntry entry) {
    if (entry.kind() == EntryKind.MEMBERSHIP) {
      Membership written = Membership.decode(entry.bytes(), entry.offset(), entry.length());
      byIndex.put(entry.index(), known(written, byIndex.lastEntry()));
    }
  }

  /** The log restarts after a committed index. */
  void reset(LogStart start) {
    Known first = known(start.membership(), byIndex.firstEntry());
    byIndex.clear();
    byIndex.put(start.index(), first);
  }

  void truncated(long from) {
    byIndex.tailMap(from, true).clear();
  }

  /** Removes all but the newest membership at or below a committed index. */
  void committed(long index) {
    if (byIndex.size() > 1) {
      Map.Entry<Long, Known> newest = byIndex.floorEntry(index);
      if (newest != null) {
        byIndex.headMap(newest.getKey(), false).clear();
      }
    }
  }
}
