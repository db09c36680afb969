package io.tallystick.pipeline.commit;

import java.util.ArrayList;
import java.util.List;
import java.util.PriorityQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * An increasing log index (applied or sealed), and the callers waiting for it to reach a value.
 * Advancing costs one volatile write if no one is waiting.
 */
public final class Milestone {
  private record Waiting(long index, CompletableFuture<Long> reached) {}

  private final PriorityQueue<Waiting> queue =
      new PriorityQueue<>((a, b) -> Long.compare(a.index, b.index));
  private volatile long index;
  private volatile boolean awaited;
  private volatile Runnable onAwaited = () -> {};

  public Milestone(long index) {
    this.index = index;
  }

  public long index() {
    return index;
  }

  public boolean isAwaited() {
    return awaited;
  }

  /** Sets the only listener for callers that begin to wait, called on their threads. */
  public void onAwaited(Runnable listener) {
    onAwaited = listener;
  }

  /** Called by a single thread. */
  void advance(long newIndex) {
    index = newIndex;
    if (awaited) {
      release();
    }
  }

  /**
   * Completes, on the advancing thread or immediately, when the index has reached {@code wanted}.
   */
  public CompletionStage<Long> reached(long wanted) {
    if (index >= wanted) {
      return CompletableFuture.completedFuture(index);
    }
    CompletableFuture<Long> future = new CompletableFuture<>();
    synchronized (queue) {
      queue.add(new Waiting(wanted, future));
      awaited = true;
    }
    // The index may have advanced between the check and the registration.
    release();
    onAwaited.run();
    return future;
  }

  /**
   * The same for a read, whose caller may time out while its registration remains.
   *
   * @param waitingMax maximum number of waiting reads; beyond it fails immediately with UNAVAILABLE
   *     ({@code reads_queue_full})
   */
  public CompletionStage<Long> reached(long wanted, int waitingMax) {
    return index < wanted && waiting() >= waitingMax
        ? CompletableFuture.failedFuture(ReadQueue.full())
        : reached(wanted);
  }

  private int waiting() {
    synchronized (queue) {
      return queue.size();
    }
  }

  /** Fails all waiting callers. */
  public void fail(RuntimeException problem) {
    List<Waiting> all;
    synchronized (queue) {
      all = new ArrayList<>(queue);
      queue.clear();
    }
    all.forEach(waiting -> waiting.reached.completeExceptionally(problem));
  }

  private void release() {
    List<Waiting> done = new ArrayList<>();
    long now = index;
    synchronized (queue) {
      while (!queue.isEmpty() && queue.peek().index <= now) {
        done.add(queue.poll());
      }
      awaited = !queue.isEmpty();
    }
    done.forEach(waiting -> waiting.reached.complete(now));
  }
}
