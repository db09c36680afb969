package io.tallystick.ordering.raft;

import static io.tallystick.ordering.raft.ReplicaState.NANOS_PER_MS;

import io.tallystick.base.Checks;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** A term of leadership: commit rule, heartbeats, read rounds, handover. */
final class Leader {
  /**
   * How long settled entries may wait for this replica's own disk without progress, ms. A leader
   * delivers only entries that it has stored itself: if its fsync never returned, it would not
   * respond to anyone, although the others can settle without it.
   */
  static final int OWN_DISK_WAIT_MAX_MS = 5_000;

  private final ReplicaState state;

  /** All members of the newest membership except this replica. */
  private final Map<ReplicaId, Progress> followers = new TreeMap<>();

  private final Replication replication;
  private final CommitWatch commits;
  private final ReadRounds reads = new ReadRounds();

  /**
   * Index of the no-op that starts this term. Entries of earlier terms are committed only together
   * with it.
   */
  private final long firstIndex;

  private long heartbeatDueNanos;

  /**
   * If less than a majority has responded between the last check and this time, this replica steps
   * down.
   */
  private long quorumCheckDueNanos;

  /**
   * Durable index of this replica when its disk last made progress, at {@code ownDiskWorkedNanos}.
   */
  private long ownDurableIndex;

  private long ownDiskWorkedNanos;

  /** The replica that should take over; null for none. Meanwhile proposals are refused. */
  private ReplicaId transferTarget;

  private long transferDeadlineNanos;

  Leader(ReplicaState state, CommitWatch commits) {
    this.commits = commits;
    this.state = state;
    this.replication = new Replication(state);
    this.firstIndex = state.log.lastIndex() + 1;
  }

  void start() {
    commits.termBegins(state.nowNanos);
    membershipChanged();
    state.append(LogEntry.noOp(firstIndex, state.term()));
    quorumCheckDueNanos = state.nowNanos + state.timeouts.minNanos();
    heartbeatDueNanos = state.nowNanos + state.settings.heartbeatMs() * NANOS_PER_MS;
    ownDiskWorkedNanos = state.nowNanos;
    broadcastEntries();
    advanceCommit();
  }

  /** The first index of this term. */
  long firstIndex() {
    return firstIndex;
  }

  boolean hasCommittedInTerm() {
    return state.commit() >= firstIndex;
  }

  boolean takesProposals() {
    return transferTarget == null;
  }

  Progress follower(ReplicaId id) {
    return followers.get(id);
  }

  long append(EntryKind kind, byte[] bytes, int offset, int length) {
    LogEntry entry =
        new LogEntry(state.log.lastIndex() + 1, state.term(), kind, bytes, offset, length);
    state.append(entry);
    if (kind == EntryKind.MEMBERSHIP) {
      membershipChanged();
    }
    broadcastEntries();
    return entry.index();
  }

  private void membershipChanged() {
    Membership members = state.members.latest();
    followers.keySet().removeIf(id -> !members.contains(id));
    for (ReplicaId id : members.all()) {
      if (!id.equals(state.self)) {
        followers.computeIfAbsent(id, added -> new Progress(state.log.lastIndex() + 1));
      }
    }
  }

  void broadcastEntries() {
    followers.forEach(replication::send);
  }

  /** Whether this leader settles nothing, although another one could. Call it at every tick. */
  boolean isStuck() {
    boolean waits =
        state.durability.durableIndex() > state.commit()
            && state.members.latest().majority(this::isFresh);
    long bytes = followers.values().stream().mapToLong(Progress::unconfirmedBytes).max().orElse(0);
    return ownDiskHangs()
        || commits.givesUp(waits, storedByMajority(), TransitTime.ms(bytes), state.nowNanos);
  }

  /** Whether a follower has responded within the shortest election timeout. */
  private boolean isFresh(ReplicaId id) {
    Progress follower = followers.get(id);
    return follower != null
        && follower.everHeard
        && state.nowNanos - follower.heardNanos < state.timeouts.minNanos();
  }

  /** Returns false if a majority was silent for a whole election timeout. */
  boolean tick() {
    if (state.nowNanos - quorumCheckDueNanos >= 0) {
      quorumCheckDueNanos = state.nowNanos + state.timeouts.minNanos();
      if (!state.members.latest().majority(id -> id.equals(state.self) || isActive(id))) {
        return false;
      }
      followers.values().forEach(follower -> follower.active = false);
    }
    if (transferTarget != null && state.nowNanos - transferDeadlineNanos >= 0) {
      transferTarget = null;
    }
    if (state.nowNanos - heartbeatDueNanos >= 0) {
      startRound();
    }
    return true;
  }

  /**
   * Always false if the group cannot commit without this replica, since no other one could lead
   * either.
   */
  private boolean ownDiskHangs() {
    long durable = state.durability.durableIndex();
    if (durable >= state.commit() || durable != ownDurableIndex) {
      ownDurableIndex = durable;
      ownDiskWorkedNanos = state.nowNanos;
    }
    return state.nowNanos - ownDiskWorkedNanos >= OWN_DISK_WAIT_MAX_MS * NANOS_PER_MS;
  }

  private boolean isActive(ReplicaId id) {
    Progress follower = followers.get(id);
    return follower != null && follower.active;
  }

  private void startRound() {
    heartbeatDueNanos = state.nowNanos + state.settings.heartbeatMs() * NANOS_PER_MS;
    long round = reads.start();
    followers.forEach(
        (id, follower) ->
            state.send(
                new RaftMessage.Heartbeat(
                    state.self,
                    id,
                    state.term(),
                    Math.min(follower.match, state.commit()),
                    round)));
    confirmReads();
  }

  private void confirmReads() {
    reads.confirm(
        state
            .members
            .latest()
            .majorityValue(
                id -> {
                  Progress follower = followers.get(id);
                  return id.equals(state.self)
                      ? reads.round()
                      : follower == null ? 0 : follower.round;
                }),
        state.reads);
  }

  /** Returns false if too many reads are waiting. */
  boolean read(long context) {
    if (reads.size() >= state.settings.waitingReadsMax()) {
      return false;
    }
    if (!hasCommittedInTerm()) {
      reads.requestEarly(context);
      return true;
    }
    reads.request(context, state.commit());
    if (reads.wantsRound()) {
      startRound();
    }
    return true;
  }

  private long storedByMajority() {
    return state
        .members
        .latest()
        .majorityValue(
            id -> {
              Progress follower = followers.get(id);
              return id.equals(state.self)
                  ? state.durability.durableIndex()
                  : follower == null ? 0 : follower.match;
            });
  }

  /** Commits what a majority has stored, if it ends with an entry of this term (thesis, 3.6.2). */
  void advanceCommit() {
    long held = storedByMajority();
    if (held <= state.commit() || state.log.term(held) != state.term()) {
      return;
    }
    state.commitTo(held);
    followers.forEach(replication::tellCommit);
    reads.ownTermCommitted(state.commit());
    if (reads.wantsRound()) {
      startRound();
    }
  }

  void onAccepted(RaftMessage.AppendAccepted message) {
    Progress follower = followers.get(message.from());
    if (follower == null) {
      return;
    }
    Checks.that(
        message.matchIndex() <= state.log.lastIndex(), "a follower accepted only what was sent");
    follower.heard(state.nowNanos);
    if (follower.matched(message.matchIndex())) {
      advanceCommit();
    }
    replication.send(message.from(), follower);
    handOverIfCaughtUp();
  }

  void onRejected(RaftMessage.AppendRejected message) {
    Progress follower = followers.get(message.from());
    if (follower != null) {
      follower.heard(state.nowNanos);
      replication.onRejected(message, follower);
    }
  }

  void onHeartbeatReply(RaftMessage.HeartbeatReply message) {
    Progress follower = followers.get(message.from());
    if (follower == null) {
      return;
    }
    follower.heard(state.nowNanos);
    follower.round = Math.max(follower.round, message.round());
    replication.onHeartbeatReply(message.from(), follower);
    confirmReads();
    if (reads.wantsRound()) {
      startRound();
    }
  }

  void onSnapshotInstalled(RaftMessage.SnapshotInstalled message) {
    Progress follower = followers.get(message.from());
    if (follower != null && follower.mode == Progress.Mode.SNAPSHOT) {
      follower.heard(state.nowNanos);
      follower.enter(Progress.Mode.PROBE, message.index() + 1);
      replication.send(message.from(), follower);
    }
  }

  /** Starts a handover. Proposals are refused until the target leads or the timeout has passed. */
  boolean transferTo(ReplicaId target) {
    if (!followers.containsKey(target) || !state.members.latest().isVoter(target)) {
      return false;
    }
    transferTarget = target;
    transferDeadlineNanos = state.nowNanos + state.settings.electionTimeoutMaxMs() * NANOS_PER_MS;
    handOverIfCaughtUp();
    return true;
  }

  private void handOverIfCaughtUp() {
    if (transferTarget != null
        && followers.get(transferTarget) != null
        && followers.get(transferTarget).match == state.log.lastIndex()) {
      state.send(new RaftMessage.TimeoutNow(state.self, transferTarget, state.term()));
    }
  }

  List<FollowerStatus> status() {
    List<FollowerStatus> all = new ArrayList<>(followers.size());

    followers.forEach(
        (id, follower) ->
            all.add(
                new FollowerStatus(
                    id,
                    state.members.latest().isVoter(id),
                    follower.match,
                    isFresh(id),
                    follower.mode == Progress.Mode.SNAPSHOT,
                    follower.unconfirmedBytes())));
    return all;
  }

  void end() {
    reads.fail(state.failedReads);
  }
}
