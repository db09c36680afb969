package io.tallystick.node.launch;

import io.tallystick.base.DaemonThreads;
import java.util.OptionalLong;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Measures how far a follower is behind, with one read barrier after another. Its own commit index
 * cannot show that: a leader never reports more as committed than the follower's log contains.
 */
final class ReplicaLag implements AutoCloseable {
  private static final long PROBE_MS = 200;

  private final Supplier<? extends CompletionStage<?>> appliedBarrier;
  private final LongSupplier nanoTime;
  private final AtomicBoolean probing = new AtomicBoolean();
  private final ScheduledExecutorService timer =
      Executors.newSingleThreadScheduledExecutor(new DaemonThreads("replica-lag"));

  /** When the newest completed barrier was requested. */
  private volatile OptionalLong currentAtNanos = OptionalLong.empty();

  /**
   * @param appliedBarrier completes once everything settled before the call has been applied here
   */
  ReplicaLag(Supplier<? extends CompletionStage<?>> appliedBarrier, LongSupplier nanoTime) {
    this.appliedBarrier = appliedBarrier;
    this.nanoTime = nanoTime;
  }

  /** Probes from now on. The leader does too, so that it stays ready after a handover. */
  void start() {
    timer.scheduleWithFixedDelay(this::probe, 0, PROBE_MS, TimeUnit.MILLISECONDS);
  }

  void probe() {
    if (probing.compareAndSet(false, true)) {
      long askedNanos = nanoTime.getAsLong();
      appliedBarrier
          .get()
          .whenComplete(
              (index, problem) -> {
                if (problem == null) {
                  currentAtNanos = OptionalLong.of(askedNanos);
                }
                probing.set(false);
              });
    }
  }

  /** An upper bound of the lag; empty until the first barrier has completed. */
  OptionalLong ms() {
    OptionalLong current = currentAtNanos;
    return current.isEmpty()
        ? current
        : OptionalLong.of(
            TimeUnit.NANOSECONDS.toMillis(nanoTime.getAsLong() - current.getAsLong()));
  }

  @Override
  public void close() {
    timer.shutdownNow();
  }
}
