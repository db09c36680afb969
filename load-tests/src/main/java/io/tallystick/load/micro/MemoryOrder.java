package io.tallystick.load.micro;

import io.tallystick.ordering.BehindListener;
import io.tallystick.ordering.CommittedEntries;
import io.tallystick.ordering.CommittedEntry;
import io.tallystick.ordering.LeadershipListener;
import io.tallystick.ordering.Ordering;
import io.tallystick.ordering.OrderingStatus;
import io.tallystick.ordering.Proposed;
import io.tallystick.ordering.raft.EntryKind;
import io.tallystick.ordering.raft.LogStart;
import io.tallystick.ordering.raft.Membership;
import io.tallystick.ordering.raft.MembershipChange;
import io.tallystick.ordering.raft.ReplicaId;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/**
 * The ordering of a single replica without a log: every proposal is settled immediately, which
 * leaves the node's own work to be measured.
 */
final class MemoryOrder implements Ordering, CommittedEntries {
  private static final long TERM = 1;
  private static final ReplicaId SELF = new ReplicaId(1, 1);

  private final BlockingQueue<CommittedEntry> settled = new LinkedBlockingQueue<>();
  private final CompletableFuture<Void> failure = new CompletableFuture<>();
  private long lastIndex;

  /** Called by one thread only, as in a node. */
  @Override
  public CompletionStage<Proposed> propose(byte[] payload, int offset, int length) {
    lastIndex++;
    settled.add(new CommittedEntry(lastIndex, TERM, EntryKind.PAYLOAD, payload, offset, length));
    return CompletableFuture.completedStage(new Proposed(lastIndex, TERM));
  }

  @Override
  public CommittedEntry take(long timeoutNanos) throws InterruptedException {
    return settled.poll(timeoutNanos, TimeUnit.NANOSECONDS);
  }

  @Override
  public boolean isStopped() {
    return false;
  }

  @Override
  public boolean hasNext() {
    return !settled.isEmpty();
  }

  @Override
  public CommittedEntries committed(long afterIndex) {
    return this;
  }

  @Override
  public void listen(LeadershipListener listener) {
    listener.onLeader(TERM, 0);
  }

  @Override
  public CompletionStage<Void> ready() {
    return CompletableFuture.completedStage(null);
  }

  @Override
  public CompletionStage<Void> failure() {
    return failure;
  }

  @Override
  public long bytesInFlight() {
    return 0;
  }

  @Override
  public Membership membership() {
    return Membership.ofVoters(List.of(SELF));
  }

  @Override
  public Membership membershipWithDepartures() {
    return membership();
  }

  @Override
  public OrderingStatus status() {
    return OrderingStatus.OPENING;
  }

  @Override
  public void onBehind(BehindListener listener) {}

  @Override
  public void cutBefore(long index) {}

  @Override
  public void close() {}

  private static UnsupportedOperationException notHere() {
    return new UnsupportedOperationException("not supported without a log");
  }

  @Override
  public CompletionStage<Long> readBarrier() {
    throw notHere();
  }

  @Override
  public CompletionStage<Long> change(MembershipChange change) {
    throw notHere();
  }

  @Override
  public CompletionStage<Void> transferLeadership(ReplicaId target) {
    throw notHere();
  }

  @Override
  public CompletionStage<LogStart> logStart(long index) {
    throw notHere();
  }

  @Override
  public CompletionStage<Long> installed(LogStart start) {
    throw notHere();
  }
}
