package io.tallystick.cluster.agreement;

import io.tallystick.cluster.agreement.ComparisonResult.Kind;
import io.tallystick.ordering.raft.Membership;
import io.tallystick.ordering.raft.ReplicaId;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Compares this replica's batches with those of all others and decides whether it can continue.
 *
 * <p>Let D be the voters known to differ from this replica.
 *
 * <ul>
 *   <li>If D is empty, continue.
 *   <li>If the voters outside D are no majority, stop, whoever leads.
 *   <li>If a majority, including this replica if it votes, is known to be equal at every height
 *       with a difference, continue; those in D stop by the same rule.
 *   <li>Otherwise the situation is undecided: continue for {@code noMajorityAfterNanos}, then stop.
 * </ul>
 *
 * <p>A replica stuck below those heights proves nothing about them: its reports remain comparable,
 * but it counts as unknown. Learners do not count, and stop by the same rule. Not thread-safe.
 */
public final class AgreementBook {
  private static final long NOT_WAITING = Long.MIN_VALUE;

  private final ReplicaId self;
  private final OwnBatches own;
  private final long noMajorityAfterNanos;
  private final SortedMap<ReplicaId, Comparison> others = new TreeMap<>();
  private Membership members;
  private long waitingSinceNanos = NOT_WAITING;

  /**
   * @param noMajorityAfterNanos how long a difference may remain undecided
   */
  public AgreementBook(
      ReplicaId self, OwnBatches own, Membership members, long noMajorityAfterNanos) {
    this.self = self;
    this.own = own;
    this.members = members;
    this.noMajorityAfterNanos = noMajorityAfterNanos;
  }

  /** Sets the group's members; discards all information about others. */
  public void members(Membership newMembers) {
    members = newMembers;
    others.keySet().removeIf(replica -> !newMembers.contains(replica));
  }

  /**
   * Adds a report; ignores those of non-members and of this replica.
   *
   * @param direct whether the replica itself sent it
   */
  public void heard(Report report, boolean direct) {
    if (members.contains(report.replica()) && !report.replica().equals(self)) {
      others
          .computeIfAbsent(report.replica(), replica -> new Comparison())
          .heard(report, direct, own);
    }
  }

  /**
   * Adds a replica's report about a height below the end of its history; ignored if it is above the
   * end of this history.
   */
  public void heardOfPast(Report past) {
    if (members.contains(past.replica()) && !past.replica().equals(self)) {
      others.computeIfAbsent(past.replica(), replica -> new Comparison()).compare(past, own);
    }
  }

  /** Decides, based on all reports and sealed batches so far. */
  public ComparisonResult decide(long nowNanos) {
    others.values().forEach(comparison -> comparison.catchUp(own));
    List<Difference> differing = new ArrayList<>();
    long highest = 0;
    for (ReplicaId voter : members.voters()) {
      Comparison comparison = others.get(voter);
      if (comparison != null && comparison.difference() != null) {
        differing.add(comparison.difference());
        highest = Math.max(highest, comparison.difference().height());
      }
    }
    return new ComparisonResult(kind(differing, highest, nowNanos), List.copyOf(differing));
  }

  private Kind kind(List<Difference> differing, long highest, long nowNanos) {
    if (differing.isEmpty()) {
      waitingSinceNanos = NOT_WAITING;
      return Kind.OK;
    }
    if (!members.majority(voter -> !differs(voter))) {
      return Kind.STOP_OUTVOTED;
    }
    if (members.majority(voter -> equalThrough(voter) >= highest && !differs(voter))) {
      waitingSinceNanos = NOT_WAITING;
      return Kind.OK;
    }
    if (waitingSinceNanos == NOT_WAITING) {
      waitingSinceNanos = nowNanos;
    }
    return nowNanos - waitingSinceNanos >= noMajorityAfterNanos ? Kind.STOP_NO_MAJORITY : Kind.WAIT;
  }

  private boolean differs(ReplicaId voter) {
    Comparison comparison = others.get(voter);
    return comparison != null && comparison.difference() != null;
  }

  private long equalThrough(ReplicaId voter) {
    if (voter.equals(self)) {
      return own.height();
    }
    Comparison comparison = others.get(voter);
    return comparison == null ? 0 : comparison.equalThrough();
  }

  /**
   * The highest height up to which a majority of voters is known to have this replica's batches.
   */
  public long agreedHeight() {
    return Math.min(own.height(), members.majorityValue(this::equalThrough));
  }

  /** The newest report of every known member; this replica's own comes first, if it has one. */
  public List<Report> reports() {
    List<Report> reports = new ArrayList<>();
    long height = own.height();
    if (height > 0) {
      reports.add(new Report(self, height, own.hashAt(height)));
    }
    reports.addAll(newestOfOthers());
    return reports;
  }

  /**
   * This replica's hashes at the ends of other histories that are no longer than its own. Otherwise
   * a replica that is stuck could not be compared, since it never reaches the others' heights.
   */
  public List<Report> pastForOthers() {
    long height = own.height();
    return newestOfOthers().stream()
        .map(Report::height)
        .filter(theirs -> theirs < height)
        .distinct()
        .map(theirs -> new Report(self, theirs, own.hashAt(theirs)))
        .filter(report -> report.hash() != null)
        .toList();
  }

  private List<Report> newestOfOthers() {
    return others.values().stream()
        .map(Comparison::newest)
        .filter(report -> report != null)
        .toList();
  }
}
