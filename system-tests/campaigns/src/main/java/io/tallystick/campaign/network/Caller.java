package io.tallystick.campaign.network;

import io.tallystick.base.DaemonThreads;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/**
 * Begins a payment at a fixed interval, even while earlier ones are open, and times each. So a
 * single stuck payment shows as a pause, and does not hide what happens to the next ones.
 */
final class Caller implements AutoCloseable {
  /** Keeps an outage from ending in a burst of load. */
  private static final int OPEN_MAX = 6;

  private final String name;
  private final long intervalMs;
  private final Runnable payment;
  private final Consumer<String> findings;
  private final Semaphore slots = new Semaphore(OPEN_MAX);
  private final Queue<Call> calls = new ConcurrentLinkedQueue<>();
  private final ScheduledExecutorService threads =
      Executors.newScheduledThreadPool(OPEN_MAX + 1, new DaemonThreads("caller"));
  private Future<?> schedule = CompletableFuture.completedFuture(null);

  /**
   * @param payment returns once it has settled; an exception is a finding
   */
  Caller(String name, long intervalMs, Runnable payment, Consumer<String> findings) {
    this.name = name;
    this.intervalMs = intervalMs;
    this.payment = payment;
    this.findings = findings;
  }

  String name() {
    return name;
  }

  synchronized void resume(RandomGenerator random, int rateDivisor) {
    long delayMs = intervalMs * rateDivisor;
    schedule =
        threads.scheduleWithFixedDelay(
            this::begin, random.nextLong(delayMs), delayMs, TimeUnit.MILLISECONDS);
  }

  /** No payment begins after this method has returned. */
  synchronized void suspend() {
    schedule.cancel(false);
  }

  boolean isIdle() {
    return slots.availablePermits() == OPEN_MAX;
  }

  /** Those that have ended. */
  List<Call> calls() {
    return List.copyOf(calls);
  }

  private synchronized void begin() {
    if (!schedule.isCancelled() && slots.tryAcquire()) {
      threads.execute(this::pay);
    }
  }

  private void pay() {
    long beganNanos = System.nanoTime();
    try {
      payment.run();
    } catch (RuntimeException failure) {
      findings.accept(name + " failed: " + failure.getMessage());
    } finally {
      calls.add(new Call(beganNanos, System.nanoTime()));
      slots.release();
    }
  }

  @Override
  public void close() {
    threads.shutdownNow();
  }
}
