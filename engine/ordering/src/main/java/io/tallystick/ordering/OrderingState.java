package io.tallystick.ordering;

import io.tallystick.ordering.log.LogStore;
import io.tallystick.ordering.log.LogWriter;
import io.tallystick.ordering.raft.Membership;
import io.tallystick.ordering.raft.RaftCore;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongConsumer;

/** State of the ordering thread that other threads can read directly. */
final class OrderingState {
  final CompletableFuture<Void> ready = new CompletableFuture<>();
  final CompletableFuture<Void> failure = new CompletableFuture<>();
  final CompletableFuture<Void> actorEnded = new CompletableFuture<>();
  final AtomicLong bytesInFlight = new AtomicLong();
  final AtomicBoolean consumerOpen = new AtomicBoolean();
  final CommitGate gate = new CommitGate();
  final IndexTimes durableTimes = new IndexTimes();
  final IndexTimes settledTimes = new IndexTimes();

  private volatile Membership membership;
  private volatile Membership withDepartures;
  volatile OrderingStatus status = OrderingStatus.OPENING;
  volatile LogStore store;
  volatile LogWriter committer;
  volatile LongConsumer onForced = nanos -> {};
  volatile boolean stopped;

  OrderingState(Membership initial) {
    this.membership = initial;
    this.withDepartures = initial;
  }

  void showMembers(RaftCore core) {
    withDepartures = core.membershipWithDepartures();
    membership = core.membership();
  }

  Membership membership() {
    return membership;
  }

  Membership withDepartures() {
    return withDepartures;
  }

  void fail(Throwable cause) {
    stopped = true;
    ready.completeExceptionally(cause);
    failure.completeExceptionally(cause);
    gate.stop();
  }
}
