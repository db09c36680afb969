package io.tallystick.base;

import java.util.concurrent.ThreadFactory;

/**
 * Creates daemon threads, which do not keep the process alive.
 *
 * @param name shown in thread dumps and profiles
 * @param priority {@link Thread#MIN_PRIORITY} to {@link Thread#MAX_PRIORITY}
 */
public record DaemonThreads(String name, int priority) implements ThreadFactory {
  public DaemonThreads(String name) {
    this(name, Thread.NORM_PRIORITY);
  }

  /** Low-priority threads for background work. */
  public static DaemonThreads behindTheScenes(String name) {
    return new DaemonThreads(name, Thread.MIN_PRIORITY);
  }

  @Override
  public Thread newThread(Runnable work) {
    Thread thread = new Thread(work, name);
    thread.setDaemon(true);
    thread.setPriority(priority);
    return thread;
  }
}
