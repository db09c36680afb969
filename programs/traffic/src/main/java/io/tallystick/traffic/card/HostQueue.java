package io.tallystick.traffic.card;

import io.tallystick.base.DaemonThreads;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;

/**
 * The input queue of a simulated host: it works off the messages of all links in order, at a finite
 * rate. Thread-safe.
 */
public final class HostQueue implements Executor, AutoCloseable {
  /** Messages a second. */
  public static final int USUAL_CAPACITY = 10_000;

  /** Further messages are lost. */
  private static final int QUEUED_MAX = 50_000;

  /** Idle time that it may make up for, since a thread cannot pause for microseconds. */
  private static final long BURST_NS = 10_000_000;

  private final ExecutorService worker =
      new ThreadPoolExecutor(
          1,
          1,
          0,
          TimeUnit.SECONDS,
          new ArrayBlockingQueue<>(QUEUED_MAX),
          new DaemonThreads("issuer-host"),
          new ThreadPoolExecutor.DiscardPolicy());
  private final long messageNs;
  private final LongSupplier clockNs;

  /** Confined to the worker. */
  private long dueNs = Long.MIN_VALUE;

  /**
   * @param capacity messages a second
   */
  public HostQueue(int capacity, LongSupplier clockNs) {
    this.messageNs = TimeUnit.SECONDS.toNanos(1) / capacity;
    this.clockNs = clockNs;
  }

  @Override
  public void execute(Runnable message) {
    worker.execute(
        () -> {
          dueNs = Math.max(dueNs, clockNs.getAsLong() - BURST_NS) + messageNs;
          while (clockNs.getAsLong() < dueNs) {
            LockSupport.parkNanos(dueNs - clockNs.getAsLong());
          }
          message.run();
        });
  }

  @Override
  public void close() {
    worker.shutdownNow();
  }
}
