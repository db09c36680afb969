package io.tallystick.persistence.index;

import io.tallystick.base.DaemonThreads;
import io.tallystick.persistence.error.PersistenceError;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;

/**
 * The daemon thread for the index's background work. It is never interrupted, because the JDK would
 * close its open files.
 */
final class BackgroundThread implements AutoCloseable {
  private static final int CLOSE_WAIT_S = 60;

  private final String name;
  private final ExecutorService executor;

  BackgroundThread(String name) {
    this.name = name;
    this.executor = Executors.newSingleThreadExecutor(DaemonThreads.behindTheScenes(name));
  }

  void execute(Runnable task) {
    executor.execute(task);
  }

  /** Waits for the current task, which must already have been told to stop. */
  @Override
  public void close() {
    executor.shutdown();
    boolean interrupted = false;
    boolean ended = false;
    long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(CLOSE_WAIT_S);
    while (!ended && System.nanoTime() < deadline) {
      try {
        ended = executor.awaitTermination(CLOSE_WAIT_S, TimeUnit.SECONDS);
      } catch (InterruptedException e) {
        interrupted = true;
      }
    }
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
    if (!ended) {
      throw PersistenceError.BACKGROUND_NOT_ENDED.error("The thread " + name + " did not end");
    }
  }
}
