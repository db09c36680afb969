package io.tallystick.pipeline.ingress;

import io.tallystick.base.CommonError;
import io.tallystick.settlement.SettlementError;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;

/**
 * The proposals in flight through the log, oldest first, limited in number. The batcher waits here
 * for room; meanwhile bodies collect in the ring, so that batches fill under load. Small proposals
 * also wait for more bodies, but only under load.
 */
public final class ProposalsInFlight {
  /**
   * Proposals smaller than this wait while {@link #SMALL_MAX} others are in flight, since each
   * costs a dozen context switches and part of an fsync, however small it is. Larger ones gain more
   * by being written while the previous ones are applied.
   */
  static final int SMALL_BYTES = 1 << 16;

  /** One is written to the log while the other is applied and its callers are answered. */
  static final int SMALL_MAX = 2;

  /** How often a waiting small proposal checks for further bodies. */
  private static final long LOOK_MS = 1;

  private final int proposalsMax;
  private final LongSupplier nanoTime;

  /** Proposals without an outcome, in order. */
  private final ArrayDeque<PendingBatch> waiting = new ArrayDeque<>();

  private final RecentCallers recent = new RecentCallers();
  private final CommitTime commits = new CommitTime();

  /** When the newest proposal was sent. */
  private long departedNanos;

  /** The batcher's thread while it waits for its turn; else null. */
  private volatile Thread batcher;

  /** Whether the node is stopping: proposals are neither delayed nor sent. */
  private boolean closed;

  public ProposalsInFlight(int proposalsMax, LongSupplier nanoTime) {
    this.proposalsMax = proposalsMax;
    this.nanoTime = nanoTime;
  }

  /** Waits until another proposal may be sent. */
  synchronized void awaitRoom() throws InterruptedException {
    while (waiting.size() >= proposalsMax && !closed) {
      wait();
    }
  }

  /**
   * Waits until a proposal is worthwhile. Who adds the last of the {@linkplain #callersExpected
   * expected} bodies calls {@link #wake}.
   *
   * @param waitingBytes current size of the bodies to be proposed
   * @param waitingCallers their current number
   * @return whether it had to wait, so that more bodies may have arrived
   */
  boolean awaitTurn(LongSupplier waitingBytes, LongSupplier waitingCallers)
      throws InterruptedException {
    boolean waited = false;
    batcher = Thread.currentThread();
    while (!isTurn(waitingBytes.getAsLong(), waitingCallers.getAsLong())) {
      long nanos = spacingLeftNanos(waitingCallers.getAsLong());
      if (nanos > 0) {
        // Not woken by every new body, since each wake-up costs as much as is saved here.
        LockSupport.parkNanos(nanos);
      } else {
        awaitArrival();
      }
      waited = true;
    }
    batcher = null;
    return waited;
  }

  /** Makes a waiting batcher check again whether it is its turn. */
  void wake() {
    LockSupport.unpark(batcher);
  }

  /** Whether a proposal of this size is worthwhile now. */
  public synchronized boolean isTurn(long waitingBytes, long waitingCallers) {
    return closed
        || waitingBytes >= SMALL_BYTES
        || (waiting.size() < SMALL_MAX && spacingLeftNanos(waitingCallers) <= 0);
  }

  /** Number of callers that a small proposal waits for, but not for long. */
  synchronized int callersExpected() {
    return recent.expected();
  }

  /**
   * Under load, a small proposal waits for the one in flight, and then for the expected callers. A
   * second one joins the flight only if commits are slow, as between distant sites.
   */
  private synchronized long spacingLeftNanos(long waitingCallers) {
    if (!recent.isUnderLoad() || (waiting.isEmpty() && waitingCallers >= recent.expected())) {
      return 0;
    }
    long spacings = waiting.isEmpty() ? 1 : 2;
    return departedNanos + spacings * commits.spacingNanos() - nanoTime.getAsLong();
  }

  private synchronized void awaitArrival() throws InterruptedException {
    if (waiting.size() >= SMALL_MAX) {
      wait(LOOK_MS);
    }
  }

  /** Whether another proposal may be sent immediately. */
  public synchronized boolean hasRoom() {
    return waiting.size() < proposalsMax || closed;
  }

  /** Number of rows in all proposals in flight. */
  synchronized int rows() {
    int rows = 0;
    for (PendingBatch batch : waiting) {
      rows += batch.rows();
    }
    return rows;
  }

  /** Records a proposal before it is passed to the log, in order. */
  synchronized void depart(PendingBatch batch) {
    if (closed) {
      throw SettlementError.NODE_STOPPING.retry("the node is stopping", 1_000);
    }
    waiting.addLast(batch);
    recent.add(batch.callers().size());
    departedNanos = nanoTime.getAsLong();
    batch.departed(departedNanos);
  }

  /** Removes a proposal that never entered the log. */
  synchronized void recall(PendingBatch batch) {
    waiting.remove(batch);
    notifyAll();
  }

  /**
   * The proposal for a committed entry; null if it came from another node. Nothing from earlier
   * terms can arrive any more: proposals left over from one, because the batcher was paused while
   * this node lost and regained leadership, are given up.
   */
  public PendingBatch arrive(long term, long timestamp) {
    List<PendingBatch> lost = List.of();
    PendingBatch arrived = null;
    synchronized (this) {
      while (!waiting.isEmpty() && waiting.peekFirst().term() < term) {
        lost = lost.isEmpty() ? new ArrayList<>() : lost;
        lost.add(waiting.removeFirst());
      }
      if (!waiting.isEmpty() && waiting.peekFirst().is(term, timestamp)) {
        arrived = waiting.removeFirst();
        commits.add(nanoTime.getAsLong() - arrived.departedNanos());
      }
      if (arrived != null || !lost.isEmpty()) {
        notifyAll();
      }
    }
    wake();
    fail(lost, "the node lost leadership meanwhile");
    return arrived;
  }

  public synchronized boolean isEmpty() {
    return waiting.isEmpty();
  }

  /** Gives up all proposals in flight, whose outcome is unknown here. */
  public void failAll(String why, boolean close) {
    List<PendingBatch> lost;
    synchronized (this) {
      lost = new ArrayList<>(waiting);
      waiting.clear();
      closed |= close;
      notifyAll();
    }
    fail(lost, why);
  }

  private static void fail(List<PendingBatch> lost, String why) {
    for (PendingBatch batch : lost) {
      batch.fail(CommonError.OUTCOME_UNKNOWN.error(why + "; retrying the same ids is safe"));
    }
  }
}
