package io.tallystick.queue;

import io.tallystick.base.CommonError;
import io.tallystick.queue.error.QueueError;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Runs the solver in its own thread alongside the caller. */
final class BackgroundWork<T> {
  private final FutureTask<T> task;

  private BackgroundWork(FutureTask<T> task) {
    this.task = task;
  }

  static <T> BackgroundWork<T> start(Callable<T> work) {
    FutureTask<T> task = new FutureTask<>(work);
    Thread thread = new Thread(task, "lsm-solver");
    thread.setDaemon(true);
    thread.start();
    return new BackgroundWork<>(task);
  }

  boolean isDone() {
    return task.isDone();
  }

  /** Waits for the work within a time limit; returns whether it has ended. */
  boolean waits(long timeoutMs) {
    try {
      task.get(timeoutMs, TimeUnit.MILLISECONDS);
    } catch (TimeoutException e) {
      return false;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (ExecutionException e) {
      // result() reports the failure.
      return true;
    }
    return true;
  }

  /** Waits for the end of the work. */
  T result() {
    try {
      return task.get();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw CommonError.INTERRUPTED.error("the search was interrupted", e);
    } catch (ExecutionException e) {
      throw QueueError.SOLVER_FAILED.error("the solver failed: " + e.getCause(), e.getCause());
    }
  }
}
