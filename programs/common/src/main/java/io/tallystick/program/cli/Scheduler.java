package io.tallystick.program.cli;

import java.time.Duration;
import java.util.function.Consumer;

/**
 * Repeats the tasks of a server. {@link ServerTasks} uses threads; a simulation calls them itself.
 */
public interface Scheduler extends AutoCloseable {
  /** Creates the scheduler of one server. */
  interface Factory {
    /**
     * A scheduler without tasks.
     *
     * @param threadCount tasks that may run at the same time
     * @param report receives the reason for the program's end, in one line
     */
    Scheduler create(int threadCount, Consumer<String> report);
  }

  /** Runs a task now and again after each pause. */
  void every(Duration pause, Runnable task);

  /** Sets work that runs once before the tasks end, also after SIGTERM or Ctrl-C. */
  void onStop(Runnable work);

  /** Waits until a defect stops a task; returns the program's exit code. */
  int await() throws InterruptedException;

  @Override
  void close();
}
