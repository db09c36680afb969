package io.tallystick.base;

import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/** Creates daemon threads, which do not keep the process alive. */
public final class DaemonThreads implements ThreadFactory {
  private final String name;
  private final int priority;

  /**
   * @param name shown in thread dumps and profiles; Linux shows only its first 15 characters
   * @param priority {@link Thread#MIN_PRIORITY} to {@link Thread#MAX_PRIORITY}
   */
  public DaemonThreads(String name, int priority) {
    this.name = name;
    this.priority = priority;
  }

  public DaemonThreads(String name) {
    this(name, Thread.NORM_PRIORITY);
  }

  /** Low-priority threads for background work. */
  public static DaemonThreads behindTheScenes(String name) {
    return new DaemonThreads(name, Thread.MIN_PRIORITY);
  }

  /** For a pool: appends "-1", "-2" and so on to the name. */
  public static ThreadFactory numbered(String name) {
    AtomicInteger count = new AtomicInteger();
    return work -> new DaemonThreads(name + "-" + count.incrementAndGet()).newThread(work);
  }

  /** A pool whose threads end when idle. Its queue has no limit, so its callers must bound it. */
  public static Executor pool(String name, int threads, long idleSeconds) {
    ThreadPoolExecutor pool =
        new ThreadPoolExecutor(
            threads,
            threads,
            idleSeconds,
            TimeUnit.SECONDS,
            new LinkedBlockingQueue<>(),
            numbered(name));
    pool.allowCoreThreadTimeOut(true);
    return pool;
  }

  /**
   * Reports an error as uncaught, which stops a server or command. For scheduled tasks: their
   * executor would drop the error, and never run the task again.
   */
  public static void escalate(Error fatal) {
    Thread current = Thread.currentThread();
    current.getUncaughtExceptionHandler().uncaughtException(current, fatal);
  }

  @Override
  public Thread newThread(Runnable work) {
    Thread thread = new Thread(work, name);
    thread.setDaemon(true);
    thread.setPriority(priority);
    return thread;
  }
}
