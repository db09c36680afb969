package io.tallystick.ordering;

import io.tallystick.ordering.raft.LogStart;
import io.tallystick.ordering.raft.Membership;
import io.tallystick.ordering.raft.MembershipChange;
import io.tallystick.ordering.raft.ReplicaId;
import java.util.concurrent.CompletionStage;
import java.util.function.LongConsumer;

/**
 * A replica of the group's ordered log, as seen by the rest of the node. Nothing blocks except
 * {@link CommittedEntries#take} and {@link #close}. Stages complete on the ordering thread, so
 * their direct continuations must be short.
 */
public interface Ordering extends AutoCloseable {
  /** Completes once the log is open and repaired; fails if it cannot be opened. */
  CompletionStage<Void> ready();

  /**
   * Appends an entry to the log if this replica leads. Calls from one thread keep their order.
   *
   * @param payload owned by ordering from now on; must never be changed
   * @return completes when the entry is in this replica's log, but not yet durable; {@link
   *     #committed} shows whether it settles. Fails with UNAVAILABLE ({@code not_leader}, {@code
   *     ordering_busy}, {@code ordering_stopped}) if it never entered, TOO_LARGE above the entry
   *     limit, OUTCOME_UNKNOWN if the replica failed during the call
   */
  CompletionStage<Proposed> propose(byte[] payload, int offset, int length);

  /** Size of the payloads proposed here and not yet committed. */
  long bytesInFlight();

  /**
   * The settled order after an index, for one consumer at a time.
   *
   * @param afterIndex the last index already applied, 0 for none
   * @throws io.tallystick.base.TallystickException UNAVAILABLE before {@link #ready} or while
   *     another consumer is open; DAMAGED if the log starts later or ends earlier
   */
  CommittedEntries committed(long afterIndex);

  /**
   * A barrier for linearizable reads. The leader confirms its leadership with a majority; other
   * members ask the leader, and its successor if it changes.
   *
   * @return the index that must be applied here before the read; fails with a retryable UNAVAILABLE
   *     if no leader confirmed it within {@link OrderingSettings#barrierTimeoutMs} or the leader
   *     lost its role ({@code not_leader}, {@code read_not_confirmed})
   */
  CompletionStage<Long> readBarrier();

  /**
   * Registers a listener for changes of leadership, which first receives the current state; on the
   * ordering thread.
   */
  void listen(LeadershipListener listener);

  /**
   * The members currently in force on this replica, whether or not committed; before {@link #ready}
   * those in the settings.
   */
  Membership membership();

  /**
   * The members in force here, with every replica that has left. A departure that a log of format 1
   * does not list is known for as long as the log holds it or the process runs, and is stored with
   * the next change.
   */
  Membership membershipWithDepartures();

  /**
   * Changes the members by one step. Only for the leader.
   *
   * @return completes with the index of the change once it is settled. Fails with UNAVAILABLE if it
   *     was not started ({@code not_leader}, {@code membership_change_not_now}), UNPROCESSABLE if
   *     it is not possible ({@code membership_not_possible}), OUTCOME_UNKNOWN if this replica lost
   *     leadership before it was settled
   */
  CompletionStage<Long> change(MembershipChange change);

  /**
   * Hands over leadership to another voter. Only for the leader, which refuses proposals meanwhile.
   *
   * @return completes once the target leads. Fails with UNAVAILABLE ({@code not_leader}, {@code
   *     transfer_failed}) or UNPROCESSABLE ({@code not_a_voter})
   */
  CompletionStage<Void> transferLeadership(ReplicaId target);

  /**
   * Sets the listener for the duration of each fsync of the log in nanoseconds; called by the
   * thread that performs it. Never called if the log is not on a disk.
   */
  default void onForced(LongConsumer listener) {}

  /**
   * Sets the listener for the case that this replica lacks entries no longer in the leader's log.
   */
  void onBehind(BehindListener listener);

  /**
   * The state with which a log can start after {@code index}.
   *
   * @return fails with UNAVAILABLE ({@code entry_not_settled}) if the index is not settled on this
   *     replica or no longer in its log
   */
  CompletionStage<LogStart> logStart(long index);

  /**
   * Called when the history up to {@code start} has been stored durably from another source.
   * Discards the log, starts a new one after that index, and informs the leader, which sends the
   * following entries. Has no effect if the log is already past {@code start}. {@link #committed}
   * must be closed first.
   *
   * @return completes once the new start of the log is durable, with the index after which to open
   *     {@link #committed}: that of {@code start}, or the last one before the log if the log starts
   *     later. Fails with UNAVAILABLE ({@code ordering_consumer_open}, {@code ordering_leads}) if
   *     nothing was changed
   */
  CompletionStage<Long> installed(LogStart start);

  /** A recent status, read without involving the ordering thread. */
  OrderingStatus status();

  /**
   * Allows deletion of segments whose entries are all below the index. Entries that are not
   * committed, or not taken by the consumer, are never deleted. Returns immediately.
   */
  void cutBefore(long index);

  /**
   * Fails after an unsuccessful write, fsync or read. Nothing is acknowledged after that, and the
   * node must stop.
   */
  CompletionStage<Void> failure();

  /** Writes pending data and closes the files. May take seconds. */
  @Override
  void close();
}
