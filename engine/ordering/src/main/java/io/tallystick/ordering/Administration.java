package io.tallystick.ordering;

import io.tallystick.base.TallystickException;
import io.tallystick.ordering.raft.LogView;
import io.tallystick.ordering.raft.RaftCore;
import io.tallystick.ordering.raft.ReplicaId;
import io.tallystick.ordering.raft.Role;
import io.tallystick.ordering.raft.RoleChange;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.CompletableFuture;

/**
 * Tracks membership changes and leadership transfers whose callers are waiting for the outcome.
 * Used only by the ordering thread.
 */
final class Administration {
  private static final long NANOS_PER_MS = 1_000_000;

  private final OrderingSettings settings;
  private final RaftCore core;
  private final LogView log;

  /** A change in the log, with the caller to notify once it is settled here. */
  private record Changing(long index, long term, CompletableFuture<Long> answer) {}

  /**
   * More than one if the other replicas settled a change that is not yet on this replica's own
   * disk.
   */
  private final Deque<Changing> changes = new ArrayDeque<>();

  private CompletableFuture<Void> transfer;
  private ReplicaId transferTarget;
  private long transferDeadlineNanos;

  Administration(OrderingSettings settings, RaftCore core, LogView log) {
    this.settings = settings;
    this.core = core;
    this.log = log;
  }

  void change(OrderingCommand.Change asked) {
    if (core.role() != Role.LEADER) {
      asked.answer().completeExceptionally(notLeader());
      return;
    }
    try {
      long index = core.change(asked.change());
      changes.add(new Changing(index, core.term(), asked.answer()));
    } catch (TallystickException e) {
      asked.answer().completeExceptionally(e);
    }
  }

  void transfer(OrderingCommand.Transfer asked, long nowNanos) {
    if (core.role() != Role.LEADER) {
      asked.answer().completeExceptionally(notLeader());
    } else if (asked.target().equals(core.self())) {
      asked.answer().complete(null);
    } else if (!core.transferLeadership(asked.target())) {
      asked.answer().completeExceptionally(OrderingErrors.notVoter(asked.target()));
    } else {
      failTransfer();
      transfer = asked.answer();
      transferTarget = asked.target();
      // The core gives up after one maximum election timeout, but the target may still be elected
      // after that.
      transferDeadlineNanos = nowNanos + 2L * settings.raft().electionTimeoutMaxMs() * NANOS_PER_MS;
    }
  }

  /**
   * Entries up to this index are settled. Must be called before the resulting change of role, since
   * settling the removal of the leader also ends its leadership.
   */
  void committed(long index) {
    while (!changes.isEmpty() && changes.peek().index() <= index) {
      Changing change = changes.poll();
      // A different leader may have written another entry there.
      if (log.term(change.index()) == change.term()) {
        change.answer().complete(change.index());
      } else {
        change.answer().completeExceptionally(OrderingErrors.changeLost());
      }
    }
  }

  void roleChanged(RoleChange now) {
    if (!changes.isEmpty() && (now.role() != Role.LEADER || now.term() != changes.peek().term())) {
      // The others can commit a change before it is on this replica's disk. A leader that removes
      // itself steps down at that moment.
      committed(core.commitIndex());
      loseChanges();
    }
    if (transfer != null && now.leader() != null && !now.leader().equals(core.self())) {
      if (now.leader().equals(transferTarget)) {
        CompletableFuture<Void> done = transfer;
        transfer = null;
        done.complete(null);
      } else {
        failTransfer();
      }
    }
  }

  void tick(long nowNanos) {
    if (transfer != null && nowNanos - transferDeadlineNanos >= 0) {
      failTransfer();
    }
  }

  private void failTransfer() {
    if (transfer != null) {
      CompletableFuture<Void> failed = transfer;
      transfer = null;
      failed.completeExceptionally(
          OrderingErrors.transferFailed(transferTarget, settings.raft().electionTimeoutMaxMs()));
    }
  }

  /** No further outcomes will be known. */
  void stop() {
    loseChanges();
    failTransfer();
  }

  private void loseChanges() {
    while (!changes.isEmpty()) {
      changes.poll().answer().completeExceptionally(OrderingErrors.changeLost());
    }
  }

  private TallystickException notLeader() {
    return OrderingErrors.notLeader(settings.raft().electionTimeoutMaxMs());
  }
}
