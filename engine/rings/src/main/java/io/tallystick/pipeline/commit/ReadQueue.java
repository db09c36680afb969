package io.tallystick.pipeline.commit;

import io.tallystick.base.TallystickException;
import io.tallystick.pipeline.error.RingError;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Reads waiting for the apply thread, which serves a limited number between two batches, so that
 * balances are always consistent. The queue is limited; beyond it callers get 503.
 */
public final class ReadQueue {
  private static final long RETRY_AFTER_MS = 1_000;

  private record Waiting<T>(ApplyThreadRead<T> read, CompletableFuture<T> reply) {
    void serve() {
      try {
        reply.complete(read.read());
      } catch (RuntimeException problem) {
        reply.completeExceptionally(problem);
      }
    }
  }

  private final ConcurrentLinkedQueue<Waiting<?>> waiting = new ConcurrentLinkedQueue<>();
  private final AtomicInteger size = new AtomicInteger();
  private final int waitingMax;
  private final int perSlice;
  private volatile Runnable wake = () -> {};

  public ReadQueue(int waitingMax, int perSlice) {
    this.waitingMax = waitingMax;
    this.perSlice = perSlice;
  }

  /** Sets the action that wakes the apply thread if it is idle. */
  public void wakeWith(Runnable newWake) {
    this.wake = newWake;
  }

  /** Runs a read on the apply thread; it must be short. */
  public <T> CompletionStage<T> submit(ApplyThreadRead<T> read) {
    CompletableFuture<T> reply = new CompletableFuture<>();
    if (size.incrementAndGet() > waitingMax) {
      size.decrementAndGet();
      reply.completeExceptionally(full());
      return reply;
    }
    waiting.add(new Waiting<>(read, reply));
    wake.run();
    return reply;
  }

  /** The error if too many reads are waiting. */
  static TallystickException full() {
    return RingError.READS_QUEUE_FULL.retry(
        "too many reads are waiting; slow down", RETRY_AFTER_MS);
  }

  /** Serves some reads; returns whether more are waiting. Apply thread only. */
  boolean serveSlice() {
    for (int served = 0; served < perSlice; served++) {
      Waiting<?> next = waiting.poll();
      if (next == null) {
        return false;
      }
      size.decrementAndGet();
      next.serve();
    }
    return !waiting.isEmpty();
  }
}
