package io.tallystick.program.cli;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Lets {@code serve} run each of its tasks twice on the caller's thread, and then return. */
public final class ManualScheduler implements Scheduler {
  private final List<Runnable> tasks = new ArrayList<>();
  private Runnable lastWork = () -> {};

  /** A copy of a context whose servers use this scheduler. */
  public static ProgramContext in(ProgramContext context) {
    return new ProgramContext(
        context.invocation(),
        context.connect(),
        (threads, report) -> new ManualScheduler(),
        context.nanoTime());
  }

  @Override
  public void every(Duration pause, Runnable task) {
    tasks.add(task);
  }

  @Override
  public void onStop(Runnable work) {
    lastWork = work;
  }

  @Override
  public int await() {
    tasks.forEach(Runnable::run);
    tasks.forEach(Runnable::run);
    return 0;
  }

  @Override
  public void close() {
    lastWork.run();
  }
}
