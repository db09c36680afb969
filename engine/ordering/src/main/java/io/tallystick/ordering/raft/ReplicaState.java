package io.tallystick.ordering.raft;

import io.tallystick.base.Checks;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;

/** State shared by all roles of a replica. */
final class ReplicaState {
  static final long NANOS_PER_MS = 1_000_000;

  final ReplicaId self;
  final RaftSettings settings;
  final RaftLog log;
  final MembershipLog members;
  final Durability durability;
  final ElectionTimeouts timeouts;
  private final RandomGenerator random;

  /** The role in the current term. */
  Role role = Role.FOLLOWER;

  /** The current term's leader; null while unknown. */
  ReplicaId leader;

  /** Time of the newest tick, on the monotonic clock used for all deadlines here. */
  long nowNanos;

  /** Read barriers confirmed since the last {@link Ready}. */
  List<ReadState> reads = new ArrayList<>();

  /** Read barriers that this replica can no longer confirm, since the last {@link Ready}. */
  List<Long> failedReads = new ArrayList<>();

  /** Offer of history no longer in the leader's log; null if nothing is missing. */
  RaftMessage.SnapshotOffer behind;

  /** Never decreases. */
  private long term;

  /** The replica voted for in this term; null for none. Changes at most once per term. */
  private ReplicaId vote;

  /** Entries up to this index are committed. Never decreases or exceeds the end of the log. */
  private long commit;

  /** Without a sign of life from a leader until then, this replica requests votes. */
  private long electionDeadlineNanos;

  /** When a leader was last heard from; valid once {@code leaderEverHeard}. */
  private long leaderHeardNanos;

  private boolean leaderEverHeard;

  ReplicaState(
      ReplicaId self,
      RaftSettings settings,
      RaftLog log,
      MembershipLog members,
      HardState stored,
      RandomGenerator random) {
    this.self = self;
    this.settings = settings;
    this.timeouts = new ElectionTimeouts(settings);
    this.log = log;
    this.members = members;
    this.random = random;
    this.term = stored.term();
    this.vote = stored.vote();
    this.commit = stored.commit();
    this.durability = new Durability(log.lastIndex());
    members.committed(commit);
    Checks.that(commit <= log.lastIndex(), "the stored commit index lies within the log");
    Checks.that(log.lastTerm() <= term, "no stored entry has a term above the stored one");
  }

  long term() {
    return term;
  }

  ReplicaId vote() {
    return vote;
  }

  long commit() {
    return commit;
  }

  HardState hardState() {
    return new HardState(term, vote, commit);
  }

  /** Changes term and vote together; no message mentions them before both are durable. */
  void enterTerm(long newTerm, ReplicaId newVote) {
    Checks.that(newTerm >= term, "terms never fall");
    Checks.that(newTerm > term || vote == null, "one vote a term");
    timeouts.termEntered(newTerm, nowNanos);
    term = newTerm;
    vote = newVote;
    durability.hardStateChanged();
  }

  void commitTo(long index) {
    Checks.that(index <= log.lastIndex(), "only entries that exist are committed");
    if (index > commit) {
      commit = index;
      members.committed(index);
    }
  }

  void append(LogEntry entry) {
    log.append(entry);
    members.appended(entry);
    durability.logAppended();
  }

  void truncate(long from) {
    Checks.that(from > commit, "committed entries are never cut");
    log.truncate(from);
    members.truncated(from);
    durability.logTruncated(from);
  }

  /** The log restarts after an index that is committed but not here. */
  void install(LogStart start) {
    Checks.that(start.index() > commit, "a log restarts only after its committed entries");
    log.reset(start);
    members.reset(start);
    durability.logReset(commit);
    commit = start.index();
  }

  boolean isVoter() {
    return members.latest().isVoter(self);
  }

  /**
   * Whether it may stand for election: as a voter, or as one whose removal may not be settled. Such
   * a replica might be the only one with that entry, and then no other could be elected (thesis,
   * 4.2.2).
   */
  boolean mayStand() {
    return isVoter() || members.committed().isVoter(self);
  }

  boolean isOnlyVoter() {
    return isVoter() && members.latest().voters().size() == 1;
  }

  void send(RaftMessage message) {
    durability.send(message, term);
  }

  void drawElectionDeadline() {
    electionDeadlineNanos =
        nowNanos + random.nextLong(timeouts.minNanos(), timeouts.maxNanos() + 1);
  }

  /**
   * Leaves the next election to the others, which this replica's longer log would otherwise win.
   */
  void sitOutElection() {
    electionDeadlineNanos += 2L * timeouts.maxNanos();
  }

  boolean electionDue() {
    return nowNanos - electionDeadlineNanos >= 0;
  }

  void leaderHeard(ReplicaId from) {
    leader = from;
    leaderEverHeard = true;
    leaderHeardNanos = nowNanos;
    drawElectionDeadline();
  }

  /**
   * Whether a leader was heard from so recently that an election would only cause a disturbance.
   */
  boolean leaderIsFresh() {
    if (role == Role.LEADER) {
      return true;
    }
    return leaderEverHeard && leader != null && nowNanos - leaderHeardNanos < timeouts.minNanos();
  }
}
