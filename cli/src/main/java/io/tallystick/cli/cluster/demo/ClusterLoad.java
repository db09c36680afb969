package io.tallystick.cli.cluster.demo;

import io.tallystick.cli.demo.DemoPlan;
import io.tallystick.cli.demo.DemoWorkload;
import io.tallystick.client.BinaryResults;
import io.tallystick.settlement.Body;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;

/** Settles generated bodies over several connections until stopped. */
final class ClusterLoad {
  private static final long END_MS_MAX = 30_000;

  private final DemoPlan plan;
  private final DemoWorkload workload;
  private final FailoverSender sender;
  private final Settled settled = new Settled();
  private final AtomicLong nextBody = new AtomicLong();
  private final AtomicLong refused = new AtomicLong();
  private final AtomicReference<RuntimeException> failure = new AtomicReference<>();
  private final List<Thread> threads = new ArrayList<>();
  private volatile boolean stopping;

  ClusterLoad(DemoPlan plan, DemoWorkload workload, FailoverSender sender) {
    this.plan = plan;
    this.workload = workload;
    this.sender = sender;
  }

  Settled settled() {
    return settled;
  }

  /** Rows refused by a rule; none are expected. */
  long refused() {
    return refused.get();
  }

  void start() {
    for (int i = 0; i < plan.connections(); i++) {
      Thread thread = new Thread(this::sendBodies, "demo-load-" + i);
      thread.setDaemon(true);
      threads.add(thread);
      thread.start();
    }
  }

  /** Rethrows the first failure of a sender. */
  void check() {
    RuntimeException problem = failure.get();
    if (problem != null) {
      throw problem;
    }
  }

  /** Waits for responses to the bodies in flight; abandons those that take too long. */
  void stop() throws InterruptedException {
    stopping = true;
    long end = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(END_MS_MAX);
    for (Thread thread : threads) {
      thread.join(Math.max(1, TimeUnit.NANOSECONDS.toMillis(end - System.nanoTime())));
      thread.interrupt();
    }
    check();
  }

  private void sendBodies() {
    byte[] records = new byte[Body.ROWS_MAX * Body.RECORD_BYTES];
    try {
      while (!stopping) {
        long body = nextBody.getAndIncrement();
        int rows = workload.write(body, records);
        BinaryResults others = sender.send(records, rows * Body.RECORD_BYTES);
        int notSettled = DemoWorkload.countRefused(others);
        refused.addAndGet(notSettled);
        settled.add(new Settled.Answer(body, rows - notSettled, System.nanoTime()));
      }
    } catch (InterruptedException ended) {
      Thread.currentThread().interrupt();
    } catch (RuntimeException problem) {
      failure.compareAndSet(null, problem);
    }
  }

  /**
   * Resends an acknowledged body.
   *
   * @return number of rows that the cluster lost
   */
  int resend(long body) throws InterruptedException {
    byte[] records = new byte[Body.ROWS_MAX * Body.RECORD_BYTES];
    int rows = workload.write(body, records);
    BinaryResults others = sender.send(records, rows * Body.RECORD_BYTES);
    return rows - (others.count() - DemoWorkload.countRefused(others));
  }
}
