package io.tallystick.ordering.raft;

import java.util.ArrayList;
import java.util.List;

/**
 * Message between replicas. Any message may be lost, delayed, duplicated or reordered. Immutable;
 * payload bytes are shared by reference.
 */
public sealed interface RaftMessage {
  ReplicaId from();

  /** The intended receiver; other incarnations drop the message. */
  ReplicaId to();

  /** The sender's term; for {@link PreVoteRequest} and its positive response the next term. */
  long term();

  /** Whether it may contain payload and is sent on the lane for large messages. */
  default boolean bulk() {
    return false;
  }

  /** Asks whether an election could be won. Changes nothing at the receiver. */
  record PreVoteRequest(ReplicaId from, ReplicaId to, long term, long lastIndex, long lastTerm)
      implements RaftMessage {}

  record PreVoteReply(ReplicaId from, ReplicaId to, long term, boolean granted)
      implements RaftMessage {}

  /**
   * Requests a vote.
   *
   * @param transfer the leader initiated this election, so recent contact with a leader is no
   *     reason to refuse
   */
  record VoteRequest(
      ReplicaId from, ReplicaId to, long term, long lastIndex, long lastTerm, boolean transfer)
      implements RaftMessage {}

  record VoteReply(ReplicaId from, ReplicaId to, long term, boolean granted)
      implements RaftMessage {}

  /**
   * Entries after ({@code previousIndex}, {@code previousTerm}); none in a probe or a notice of a
   * commit. Those without entries use the same lane: one that overtook earlier entries would be
   * refused, and the entries would be resent unnecessarily.
   */
  record AppendRequest(
      ReplicaId from,
      ReplicaId to,
      long term,
      long previousIndex,
      long previousTerm,
      List<LogEntry> entries,
      long commit)
      implements RaftMessage {
    /** Maximum number of entries in a message, which limits its size whatever the payloads. */
    public static final int ENTRIES_MAX = 4_096;

    @Override
    public boolean bulk() {
      return true;
    }

    /** Whether it begins where another request ends, and one message can hold both. */
    public boolean continues(AppendRequest first) {
      return term == first.term
          && to.equals(first.to)
          && previousIndex == first.previousIndex + first.entries.size()
          && first.entries.size() + entries.size() <= ENTRIES_MAX;
    }

    /** One request in place of this one and one that {@link #continues} it. */
    public AppendRequest followedBy(AppendRequest next) {
      List<LogEntry> both = new ArrayList<>(entries);
      both.addAll(next.entries);
      return new AppendRequest(from, to, term, previousIndex, previousTerm, both, next.commit);
    }
  }

  /** The sender's log equals the leader's up to {@code matchIndex} and is durable. */
  record AppendAccepted(ReplicaId from, ReplicaId to, long term, long matchIndex)
      implements RaftMessage {}

  /**
   * The sender lacks the previous entry.
   *
   * @param previousIndex of the refused request
   * @param conflictTerm the sender's term at that index; 0 if its log is shorter
   * @param conflictIndex the first index of that term in its log; if the log is shorter, the index
   *     after its last one
   */
  record AppendRejected(
      ReplicaId from,
      ReplicaId to,
      long term,
      long previousIndex,
      long conflictTerm,
      long conflictIndex)
      implements RaftMessage {}

  /**
   * A sign of life from the leader.
   *
   * @param commit committed index, limited to what this follower is known to have
   * @param round number of its read round, increasing within a term
   */
  record Heartbeat(ReplicaId from, ReplicaId to, long term, long commit, long round)
      implements RaftMessage {}

  record HeartbeatReply(ReplicaId from, ReplicaId to, long term, long round)
      implements RaftMessage {}

  /**
   * The follower requires entries no longer in the leader's log. The core stops appending to it
   * until a {@link SnapshotInstalled} arrives; transferring the snapshot is the driver's task.
   *
   * @param index the entry before the leader's first one; committed
   * @param membership committed members in force at that index or later
   */
  record SnapshotOffer(
      ReplicaId from, ReplicaId to, long term, long index, long indexTerm, Membership membership)
      implements RaftMessage {}

  /**
   * The follower's log durably contains everything committed up to {@code index}; 0 if the
   * installation failed.
   */
  record SnapshotInstalled(ReplicaId from, ReplicaId to, long term, long index)
      implements RaftMessage {}

  /** The leader hands over: the receiver should start an election immediately. */
  record TimeoutNow(ReplicaId from, ReplicaId to, long term) implements RaftMessage {}

  /**
   * Asks the leader for a read barrier. Not for the core: the driver requests one from its own core
   * and responds.
   *
   * @param context identifies the request; never reused by that replica, even by another process
   */
  record BarrierRequest(ReplicaId from, ReplicaId to, long term, long context)
      implements RaftMessage {}

  /**
   * @param index must be applied before the read; {@link #REFUSED} if the receiver does not lead,
   *     or too many reads are waiting there
   */
  record BarrierReply(ReplicaId from, ReplicaId to, long term, long context, long index)
      implements RaftMessage {
    public static final long REFUSED = -1;
  }
}
