package io.tallystick.simulation.check;

import io.tallystick.ordering.CommittedEntry;
import io.tallystick.ordering.raft.Membership;
import io.tallystick.ordering.raft.ReplicaId;
import io.tallystick.simulation.world.Findings;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Checks the settled membership changes: members change one at a time, and a removed replica does
 * not come back. It may lead once more to settle its own removal (thesis, 4.2.2).
 */
public final class Members {
  private final Findings findings;
  private final Set<ReplicaId> removed = new HashSet<>();
  private final Set<Integer> soleVoters = new HashSet<>();
  private Membership newest;
  private int changes;

  /**
   * @param founding the first members of the group
   */
  public Members(Findings findings, Membership founding) {
    this.findings = findings;
    this.newest = founding;
  }

  /** The newest settled members. */
  public Membership newest() {
    return newest;
  }

  /** Whether a node, counted from 1, has ever been the only voter. */
  boolean hasVotedAlone(int node) {
    return soleVoters.contains(node);
  }

  /** Number of settled changes. */
  public int changes() {
    return changes;
  }

  /** Called when a change settles for the first time. */
  void settled(CommittedEntry entry) {
    Membership next = Membership.decode(entry.bytes(), entry.offset(), entry.length());
    Membership before = newest;
    findings.require(
        differences(before, next) == 1,
        "members change by one at a time",
        () -> "entry " + entry.index() + " makes " + next + " of " + before);
    for (ReplicaId member : before.all()) {
      if (!next.contains(member)) {
        removed.add(member);
      }
    }
    for (ReplicaId member : next.all()) {
      findings.require(
          !removed.contains(member),
          "a removed replica stays away",
          () -> "entry " + entry.index() + " lets " + member + " in again: " + next);
    }
    if (next.votingNodes().size() == 1) {
      soleVoters.addAll(next.votingNodes());
    }
    newest = next;
    changes++;
  }

  private static int differences(Membership one, Membership other) {
    List<ReplicaId> all = new ArrayList<>(one.all());
    other.all().stream().filter(member -> !one.contains(member)).forEach(all::add);
    int differences = 0;
    for (ReplicaId member : all) {
      boolean same =
          one.contains(member) == other.contains(member)
              && one.isVoter(member) == other.isVoter(member);
      differences += same ? 0 : 1;
    }
    return differences;
  }
}
