package io.tallystick.client;

import io.tallystick.base.DaemonThreads;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * Timers with a thread of their own. The JDK's shared timer also runs the callbacks that follow a
 * caller's {@code orTimeout}, so one that blocks would stop the client's timeouts.
 */
final class Timers {
  private static final long IDLE_MS = 200;

  private Timers() {}

  /** Runs each task after the delay. Its thread ends when no task is left. */
  static Executor delaying(long delayMs, String threadName) {
    ScheduledThreadPoolExecutor timer =
        new ScheduledThreadPoolExecutor(1, new DaemonThreads(threadName));
    timer.setKeepAliveTime(IDLE_MS, TimeUnit.MILLISECONDS);
    timer.allowCoreThreadTimeOut(true);
    return task -> timer.schedule(task, delayMs, TimeUnit.MILLISECONDS);
  }
}
