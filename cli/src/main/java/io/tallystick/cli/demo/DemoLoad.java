package io.tallystick.cli.demo;

import io.tallystick.base.CommonError;
import io.tallystick.base.DaemonThreads;
import io.tallystick.cli.error.CommandError;
import io.tallystick.client.ApiClient;
import io.tallystick.client.BinaryResults;
import io.tallystick.client.Retries;
import io.tallystick.settlement.Body;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;

/** Sends the plan's bodies over several connections at full speed. */
final class DemoLoad {
  private static final long RETRY_FOR_MS = 60_000;

  private final ApiClient api;
  private final DemoPlan plan;
  private final DemoWorkload workload;
  private final Retries retries = Retries.of(RETRY_FOR_MS);
  private final AtomicLong nextBody = new AtomicLong();
  private final AtomicLong settled = new AtomicLong();

  DemoLoad(ApiClient api, DemoPlan plan, DemoWorkload workload) {
    this.api = api;
    this.plan = plan;
    this.workload = workload;
  }

  /** Number of settled transfers. */
  long settled() {
    return settled.get();
  }

  /**
   * Sends all bodies.
   *
   * @param watch called by the caller's thread about every {@code watchMs} until all are sent
   */
  void run(Runnable watch, long watchMs) {
    ExecutorService threads =
        Executors.newFixedThreadPool(plan.connections(), new DaemonThreads("demo-load"));
    try {
      List<Future<?>> all = new ArrayList<>();
      for (int i = 0; i < plan.connections(); i++) {
        all.add(threads.submit(this::sendBodies));
      }
      for (Future<?> one : all) {
        await(one, watch, watchMs);
      }
    } finally {
      threads.shutdownNow();
    }
  }

  private void sendBodies() {
    byte[] records = new byte[Body.ROWS_MAX * Body.RECORD_BYTES];
    long body = nextBody.getAndIncrement();
    while (body < plan.bodies() && !Thread.currentThread().isInterrupted()) {
      int rows = workload.write(body, records);
      BinaryResults others = retries.run(() -> api.postRecords(records, rows * Body.RECORD_BYTES));
      settled.addAndGet(rows - DemoWorkload.countRefused(others));
      body = nextBody.getAndIncrement();
    }
  }

  private static void await(Future<?> one, Runnable watch, long watchMs) {
    while (true) {
      try {
        one.get(watchMs, TimeUnit.MILLISECONDS);
        return;
      } catch (TimeoutException e) {
        watch.run();
      } catch (ExecutionException e) {
        if (e.getCause() instanceof RuntimeException failure) {
          throw failure;
        }
        throw CommandError.DEMO_FAILED.error("The demonstration failed.", e.getCause());
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        throw CommonError.INTERRUPTED.error("The demonstration was interrupted.", e);
      }
    }
  }
}
