package io.tallystick.simulation.check;

import io.tallystick.ordering.CommittedEntry;
import io.tallystick.ordering.log.LogStore;
import io.tallystick.ordering.raft.EntryKind;
import io.tallystick.ordering.raft.ReplicaId;
import io.tallystick.simulation.world.Findings;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Checks the order: all nodes receive the same entry at each index, permanently. Each term has at
 * most one leader, which has everything settled before its term.
 */
public final class Order {
  /** {@code seenInTerm}: term of the first node that saw the entry settled. */
  private record Settled(CommittedEntry entry, long seenInTerm) {}

  private final Findings findings;
  private final List<Settled> order = new ArrayList<>();
  private final Map<Long, ReplicaId> leaderOfTerm = new HashMap<>();
  private final Members members;

  public Order(Findings findings, Members members) {
    this.findings = findings;
    this.members = members;
  }

  /** The newest index that any node received; 0 if none. */
  public long newest() {
    return order.size();
  }

  /** Number of terms that had a leader. */
  public int leaders() {
    return leaderOfTerm.size();
  }

  /** Called when a node receives an entry. */
  public void delivered(int node, CommittedEntry entry, long term) {
    if (entry.index() <= order.size()) {
      CommittedEntry known = order.get((int) entry.index() - 1).entry();
      findings.require(
          same(known, entry),
          "one order",
          () ->
              "node "
                  + (node + 1)
                  + " is handed "
                  + text(entry)
                  + "; before it was "
                  + text(known));
      return;
    }
    findings.require(
        entry.index() == order.size() + 1,
        "one order without gaps",
        () -> "node " + (node + 1) + " is handed " + text(entry) + " after " + order.size());
    order.add(new Settled(entry, term));
    if (entry.kind() == EntryKind.MEMBERSHIP) {
      members.settled(entry);
    }
  }

  private static boolean same(CommittedEntry one, CommittedEntry other) {
    return one.term() == other.term()
        && one.kind() == other.kind()
        && Arrays.equals(
            one.bytes(),
            one.offset(),
            one.offset() + one.length(),
            other.bytes(),
            other.offset(),
            other.offset() + other.length());
  }

  private static String text(CommittedEntry entry) {
    return entry.kind() + " " + entry.index() + "@" + entry.term() + " of " + entry.length();
  }

  /** Called when a node becomes leader. */
  public void leads(int node, ReplicaId replica, long term, LogStore log) {
    ReplicaId other = leaderOfTerm.putIfAbsent(term, replica);
    findings.require(
        other == null || other.equals(replica),
        "one leader a term",
        () -> "replicas " + other + " and " + replica + " lead in term " + term);
    int newest = order.size();
    while (newest > 0 && order.get(newest - 1).seenInTerm() >= term) {
      newest--;
    }
    if (newest > 0 && newest >= log.firstIndex()) {
      CommittedEntry settled = order.get(newest - 1).entry();
      findings.require(
          log.term(newest) == settled.term(),
          "a leader has everything that is settled",
          () ->
              "node "
                  + (node + 1)
                  + " leads in term "
                  + term
                  + " with term "
                  + log.term(settled.index())
                  + " at the place of "
                  + text(settled));
    }
  }

  /** Checks that a node's log still holds every settled entry that it has not cut. */
  void holdsSettled(int node, LogStore log) {
    for (long index = log.firstIndex(); index <= order.size(); index++) {
      CommittedEntry settled = order.get((int) index - 1).entry();
      findings.require(
          index <= log.lastIndex() && log.term(index) == settled.term(),
          "settled stays settled",
          () -> "the log of node " + (node + 1) + " lacks " + text(settled));
    }
  }
}
