package io.tallystick.load.driver;

import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * Ctrl-C or SIGTERM during a run. It ends the load, and delays the end of the process until {@link
 * #close}, so that the report is written. The JVM then exits with the signal's code, 130 or 143.
 * Temporary nodes stop at the same time, so a report cannot rely on them any more.
 */
final class Interruption implements AutoCloseable {
  /** A blocked output must not keep the process alive. */
  private static final long REPORT_SECONDS_MAX = 20;

  private final CountDownLatch requested = new CountDownLatch(1);
  private final CountDownLatch closed = new CountDownLatch(1);
  private final Thread onExit = new Thread(this::requestAndWait, "cut-short");
  private volatile long atNanos;

  /** Until {@link #close}, a signal requests the end. */
  void listen() {
    Runtime.getRuntime().addShutdownHook(onExit);
  }

  /** Call at most once. */
  void request() {
    atNanos = System.nanoTime();
    requested.countDown();
  }

  private void requestAndWait() {
    request();
    await(closed, TimeUnit.SECONDS.toNanos(REPORT_SECONDS_MAX));
  }

  boolean isRequested() {
    return requested.getCount() == 0;
  }

  /** When it was requested, {@link System#nanoTime()}. */
  long atNanos() {
    return atNanos;
  }

  /** Sleeps until a {@link System#nanoTime()}. Returns false as soon as the end is requested. */
  boolean sleepUntil(long nanos) {
    return !await(requested, nanos - System.nanoTime());
  }

  private static boolean await(CountDownLatch latch, long nanos) {
    try {
      return latch.await(nanos, TimeUnit.NANOSECONDS);
    } catch (InterruptedException stop) {
      Thread.currentThread().interrupt();
      return true;
    }
  }

  @Override
  public void close() {
    closed.countDown();
    try {
      Runtime.getRuntime().removeShutdownHook(onExit);
    } catch (IllegalStateException ending) {
      // The hook is running, and has just been released.
      return;
    }
  }
}
