package io.tallystick.program.cli;

import io.tallystick.base.DaemonThreads;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;

/**
 * Repeated tasks of a server. {@link Attempts} report failures and retry. Other errors, such as an
 * exhausted heap, end the process, so that a supervisor restarts it: a process without one of its
 * tasks would look healthy.
 */
public final class ServerTasks implements Scheduler {
  /** Exit code after a defect or an exhausted heap. */
  public static final int DEFECT = 12;

  /** For the work at a stop, which would otherwise wait minutes for a ledger that is down. */
  private static final Duration STOP_MAX = Duration.ofSeconds(5);

  private final Thread signalled = new Thread(this::stop, "server-signal");
  private Optional<Runnable> lastWork = Optional.empty();
  private final ScheduledExecutorService threads;
  private final Consumer<String> report;
  private final CountDownLatch stopped = new CountDownLatch(1);
  private final AtomicReference<Throwable> defect = new AtomicReference<>();

  /** See {@link Scheduler.Factory#create}. */
  public ServerTasks(int threadCount, Consumer<String> report) {
    this.threads = Executors.newScheduledThreadPool(threadCount);
    this.report = report;
  }

  @Override
  public void every(Duration pause, Runnable task) {
    threads.scheduleWithFixedDelay(
        () -> {
          try {
            task.run();
          } catch (RuntimeException | Error thrown) {
            defect.compareAndSet(null, thrown);
            stopped.countDown();
            // The executor does not repeat a task that has thrown.
            throw thrown;
          }
        },
        0,
        pause.toMillis(),
        TimeUnit.MILLISECONDS);
  }

  @Override
  public synchronized void onStop(Runnable work) {
    lastWork = Optional.of(work);
    Runtime.getRuntime().addShutdownHook(signalled);
  }

  private synchronized void stop() {
    if (lastWork.isEmpty()) {
      return;
    }
    Thread worker = new DaemonThreads("server-stop").newThread(lastWork.get());
    lastWork = Optional.empty();
    worker.start();
    try {
      worker.join(STOP_MAX.toMillis());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  @Override
  public int await() throws InterruptedException {
    stopped.await();
    report.accept("stopped by a defect: " + describe(defect.get()));
    return DEFECT;
  }

  private static String describe(Throwable thrown) {
    StackTraceElement[] trace = thrown.getStackTrace();
    return trace.length == 0 ? thrown.toString() : thrown + " at " + trace[0];
  }

  @Override
  public void close() {
    stop();
    threads.shutdownNow();
    try {
      Runtime.getRuntime().removeShutdownHook(signalled);
    } catch (IllegalStateException shuttingDown) {
      // The hook has nothing left to do.
    }
  }
}
