package io.tallystick.cli.command.cluster;

import io.tallystick.cli.cluster.ClusterControl;
import io.tallystick.options.Console;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;

/** A running cluster, stopped by Ctrl-C or by a failure of the work on it. */
final class ClusterRun implements AutoCloseable {
  private final ClusterControl control;
  private final Console console;
  private final AtomicBoolean stopping = new AtomicBoolean();
  private final CountDownLatch stopped = new CountDownLatch(1);
  private final Thread onExit;

  ClusterRun(ClusterControl control, Console console) {
    this.control = control;
    this.console = console;
    this.onExit = new Thread(this::stop, "stop-cluster");
    Runtime.getRuntime().addShutdownHook(onExit);
  }

  /**
   * Runs work on the cluster. A failure caused by a stop is not reported: it waits for the process
   * to end.
   */
  <T> T start(Supplier<T> work) {
    try {
      return work.get();
    } catch (RuntimeException problem) {
      if (stopping.get()) {
        awaitStop();
      }
      stop();
      throw problem;
    }
  }

  /** Leaves the cluster running when this process ends. */
  void letGo() {
    stopping.set(true);
    stopped.countDown();
    try {
      Runtime.getRuntime().removeShutdownHook(onExit);
    } catch (IllegalStateException ending) {
      // The process is ending; the hook has nothing left to do.
      return;
    }
  }

  /** Stops the cluster; further calls wait for the first. */
  void stop() {
    if (stopping.compareAndSet(false, true)) {
      try {
        control.stop(console::tell);
      } finally {
        stopped.countDown();
      }
    }
    awaitStop();
  }

  /** Waits for a stop in progress; otherwise returns at once. */
  void awaitStop() {
    if (stopping.get()) {
      try {
        stopped.await();
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
    }
  }

  @Override
  public void close() {
    stop();
    letGo();
  }
}
