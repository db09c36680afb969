package io.tallystick.pipeline.thread;

import io.tallystick.base.DaemonThreads;
import java.util.List;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.atomic.AtomicInteger;

/** Names the rings' threads, for profiles and thread dumps. */
public final class RingThreads implements ThreadFactory {
  private final AtomicInteger next = new AtomicInteger();
  private final List<String> names;

  /** One name for each stage, in the order in which the stages are started. */
  public RingThreads(String... names) {
    this.names = List.of(names);
  }

  @Override
  public Thread newThread(Runnable work) {
    return new DaemonThreads(names.get(next.getAndIncrement())).newThread(work);
  }
}
