package io.tallystick.ordering.raft;

import io.tallystick.base.Checks;
import io.tallystick.base.TallystickException;
import io.tallystick.ordering.error.OrderingError;
import java.util.List;
import java.util.NavigableMap;
import java.util.random.RandomGenerator;

/**
 * A replica of a Raft group as a deterministic state machine: identical calls give identical
 * results. It has no I/O, threads, clock or randomness of its own; {@link #tick} supplies the time,
 * the given generator random numbers, and the {@link LogView} entries. Not thread-safe.
 *
 * <p>The driver calls it, then carries out the work from {@link #ready}, and reports what became
 * durable. The rules follow Ongaro's thesis (2014), with pre-vote (9.6), check-quorum (6.2),
 * appends sent in parallel with the leader's own write (10.2.1), and single-step membership changes
 * (4.1) only after the leader has committed in its term.
 */
public final class RaftCore {
  private final ReplicaState state;
  private final Elections elections;
  private final Follower follower;
  private final DriverWork work;
  private final CommitWatch commits;

  /** The leader's part; null unless this replica leads. */
  private Leader leading;

  /**
   * A replica after a restart.
   *
   * @param stored its hard state; {@link HardState#EMPTY} for a new one
   * @param memberships the memberships in the log by index; the first is the one with which the log
   *     starts
   * @param log must be completely durable
   * @param random supplies the election timeouts
   */
  public RaftCore(
      ReplicaId self,
      RaftSettings settings,
      HardState stored,
      NavigableMap<Long, Membership> memberships,
      LogView log,
      RandomGenerator random) {
    List<String> problems = settings.problems();
    if (!problems.isEmpty()) {
      throw OrderingError.SETTINGS_INVALID.error(String.join("; ", problems));
    }
    this.state =
        new ReplicaState(
            self, settings, new RaftLog(log), new MembershipLog(memberships), stored, random);
    this.elections = new Elections(state);
    this.follower = new Follower(state);
    this.commits = new CommitWatch(settings);
    this.work = new DriverWork(state);
  }

  /** Starts the replica. The only voter of a group stands for election immediately. */
  public void start(long nowNanos) {
    state.nowNanos = nowNanos;
    state.drawElectionDeadline();
    if (state.isOnlyVoter()) {
      stand(false);
    }
  }

  /** Time has passed. Call at least twice per heartbeat; {@code nowNanos} is monotonic. */
  public void tick(long nowNanos) {
    Checks.that(nowNanos - state.nowNanos >= 0, "time does not run backwards");
    state.nowNanos = nowNanos;
    state.timeouts.tick(nowNanos);
    if (leading != null) {
      if (leading.isStuck()) {
        follow(state.term(), null);
        state.sitOutElection();
      } else if (!leading.tick()) {
        follow(state.term(), null);
      }
    } else if (state.electionDue()) {
      if (!state.mayStand()) {
        state.drawElectionDeadline();
      } else if (elections.askFirst()) {
        stand(false);
      }
    } else if (state.role == Role.PRE_CANDIDATE && elections.askAgainDue()) {
      elections.askAgain();
    }
  }

  /** Handles a message from another replica. */
  public void step(RaftMessage message) {
    if (!message.to().equals(state.self)) {
      return;
    }
    state.timeouts.received(message, state.nowNanos);
    if (message instanceof RaftMessage.PreVoteRequest request) {
      elections.onPreVoteRequest(request);
      return;
    }
    if (message.term() < state.term()) {
      answerOlderTerm(message);
      return;
    }
    boolean promisesTermToCome =
        message instanceof RaftMessage.PreVoteReply reply && reply.granted();
    if (message.term() > state.term() && !promisesTermToCome) {
      if (message instanceof RaftMessage.VoteRequest request
          && !request.transfer()
          && state.leaderIsFresh()) {
        return;
      }
      follow(message.term(), null);
    }
    dispatch(message);
  }

  private void dispatch(RaftMessage message) {
    if (message instanceof RaftMessage.PreVoteReply reply) {
      onPreVoteReply(reply);
    } else if (message instanceof RaftMessage.VoteRequest request) {
      elections.onVoteRequest(request);
    } else if (message instanceof RaftMessage.VoteReply reply) {
      onVoteReply(reply);
    } else if (message instanceof RaftMessage.AppendRequest request) {
      hearLeader(request.from());
      follower.onAppend(request);
    } else if (message instanceof RaftMessage.Heartbeat heartbeat) {
      hearLeader(heartbeat.from());
      follower.onHeartbeat(heartbeat);
    } else if (message instanceof RaftMessage.SnapshotOffer offer) {
      hearLeader(offer.from());
      follower.onSnapshotOffer(offer);
    } else if (message instanceof RaftMessage.TimeoutNow) {
      if (leading == null && state.isVoter()) {
        stand(true);
      }
    } else if (leading != null) {
      dispatchToLeader(message);
    }
  }

  private void dispatchToLeader(RaftMessage message) {
    if (message instanceof RaftMessage.AppendAccepted accepted) {
      leading.onAccepted(accepted);
      leaveIfRemoved();
    } else if (message instanceof RaftMessage.AppendRejected rejected) {
      leading.onRejected(rejected);
    } else if (message instanceof RaftMessage.HeartbeatReply reply) {
      leading.onHeartbeatReply(reply);
    } else if (message instanceof RaftMessage.SnapshotInstalled installed) {
      leading.onSnapshotInstalled(installed);
    }
  }

  /**
   * Informs the sender of the newer term. Otherwise a candidate would keep disturbing the group,
   * and a former leader would continue to lead.
   */
  private void answerOlderTerm(RaftMessage message) {
    if (message instanceof RaftMessage.VoteRequest) {
      state.send(new RaftMessage.VoteReply(state.self, message.from(), state.term(), false));
    } else if (message instanceof RaftMessage.AppendRequest
        || message instanceof RaftMessage.Heartbeat
        || message instanceof RaftMessage.SnapshotOffer) {
      state.send(new RaftMessage.HeartbeatReply(state.self, message.from(), state.term(), 0));
    }
  }

  private void hearLeader(ReplicaId from) {
    Checks.that(leading == null, "one leader a term");
    Checks.that(
        state.leader == null || state.leader.equals(from), "one leader a term, and the same");
    state.role = Role.FOLLOWER;
    state.leaderHeard(from);
  }

  private void onPreVoteReply(RaftMessage.PreVoteReply reply) {
    if (state.role != Role.PRE_CANDIDATE) {
      return;
    }
    boolean current = reply.granted() ? reply.term() == state.term() + 1 : true;
    if (current && elections.answered(reply.from(), reply.granted())) {
      stand(false);
    } else if (elections.lost()) {
      follow(state.term(), null);
    }
  }

  private void onVoteReply(RaftMessage.VoteReply reply) {
    if (state.role != Role.CANDIDATE) {
      return;
    }
    if (elections.answered(reply.from(), reply.granted())) {
      lead();
    } else if (elections.lost()) {
      follow(state.term(), null);
    }
  }

  private void stand(boolean transfer) {
    elections.stand(transfer);
  }

  private void lead() {
    state.role = Role.LEADER;
    state.leader = state.self;
    leading = new Leader(state, commits);
    leading.start();
  }

  private void follow(long term, ReplicaId leader) {
    if (leading != null) {
      leading.end();
      leading = null;
    }
    if (term > state.term()) {
      state.enterTerm(term, null);
    }
    state.role = Role.FOLLOWER;
    state.leader = leader;
    state.drawElectionDeadline();
  }

  private void leaveIfRemoved() {
    if (leading != null
        && !state.isVoter()
        && state.commit() >= state.members.latestIndex()
        && leading.hasCommittedInTerm()) {
      follow(state.term(), null);
    }
  }

  /** Everything that Readies up to this sequence number asked to persist is durable. */
  public void persisted(long sequence) {
    state.durability.persisted(sequence, state.term());
    if (state.role == Role.CANDIDATE
        && state.durability.hardStateDurable()
        && elections.ownVoteDurable()) {
      lead();
    } else if (leading != null) {
      leading.advanceCommit();
      leaveIfRemoved();
    }
  }

  /**
   * Appends an entry if this replica leads.
   *
   * @param bytes must not be changed any more
   * @return the entry's index in the current term; 0 if it was refused
   */
  public long propose(byte[] bytes, int offset, int length) {
    Checks.inRange(length, 0, state.settings.entryBytesMax(), "payload bytes of an entry");
    if (leading == null || !leading.takesProposals()) {
      return 0;
    }
    return leading.append(EntryKind.PAYLOAD, bytes, offset, length);
  }

  /**
   * Changes the members by one step, through the log.
   *
   * @return the index of the membership entry; the new members are in force immediately
   * @throws TallystickException UNAVAILABLE if this replica does not lead, has not committed in its
   *     term, or another change is in progress; UNPROCESSABLE if the change is not possible, or the
   *     learner to be promoted lacks too many entries
   */
  public long change(MembershipChange change) {
    boolean settled =
        leading != null
            && leading.takesProposals()
            && leading.hasCommittedInTerm()
            && state.members.latestIndex() <= state.commit();
    if (!settled) {
      throw OrderingError.MEMBERSHIP_CHANGE_NOT_NOW.error(
          "members can be changed only by a leader that has committed in its term and has no other"
              + " change in progress");
    }
    Progress follower = leading.follower(change.replica());
    // The lag of a follower that has not responded, or requires entries no longer in the log,
    // cannot be determined.
    boolean follows = follower != null && follower.mode == Progress.Mode.REPLICATE;
    long lag = follows ? state.commit() - follower.match : Long.MAX_VALUE;
    Membership now = membershipWithDepartures();
    byte[] bytes = change.apply(now, lag, state.settings.promotionLagMax()).encode();
    return leading.append(EntryKind.MEMBERSHIP, bytes, 0, bytes.length);
  }

  /**
   * The application has obtained the whole history up to a committed index from another source:
   * restarts the log after it, unless the log has that entry, and informs the leader. Never called
   * on a leader.
   */
  public void install(LogStart start) {
    Checks.that(leading == null, "a leader has everything that is committed");
    follow(Math.max(start.term(), state.term()), start.term() > state.term() ? null : state.leader);
    follower.install(start);
    work.skipToLogStart();
  }

  /**
   * Hands over leadership to a voter; returns false if this replica does not lead or there is no
   * such voter.
   */
  public boolean transferLeadership(ReplicaId target) {
    return leading != null && leading.transferTo(target);
  }

  /**
   * Requests a read barrier; the result is in {@link Ready#reads} or {@link Ready#failedReads}.
   *
   * @return false if this replica does not lead or too many reads are waiting
   */
  public boolean read(long context) {
    return leading != null && leading.read(context);
  }

  /** Entries missing in the {@link LogView} have been loaded. */
  public void entriesAtHand() {
    if (leading != null) {
      leading.broadcastEntries();
    }
  }

  /** Work since the last call; null if there is none. */
  public Ready ready() {
    return work.take(leading);
  }

  public ReplicaId self() {
    return state.self;
  }

  public Role role() {
    return state.role;
  }

  public long term() {
    return state.term();
  }

  /** The current term's leader; null while unknown. */
  public ReplicaId leader() {
    return state.leader;
  }

  public long commitIndex() {
    return state.commit();
  }

  /** The last index that is durable on this replica. */
  public long durableIndex() {
    return state.durability.durableIndex();
  }

  /** The members in force, committed or not. */
  public Membership membership() {
    return state.members.latest();
  }

  /** As {@link #membership}, plus the departures that the log shows but could not store. */
  public Membership membershipWithDepartures() {
    return state.members.latestWithDepartures();
  }

  /** The log entry of {@link #membership}, or a later one. */
  public long membershipIndex() {
    return state.members.latestIndex();
  }

  public Membership committedMembership() {
    return state.members.committed();
  }

  /** On the leader, its view of the other members, ordered by id; otherwise empty. */
  public List<FollowerStatus> followers() {
    return leading == null ? List.of() : leading.status();
  }
}
