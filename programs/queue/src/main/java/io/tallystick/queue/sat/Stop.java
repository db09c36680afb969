package io.tallystick.queue.sat;

import com.google.ortools.sat.CpSolver;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/** Stops runs of the solver from another thread. */
public final class Stop {
  private final Queue<CpSolver> running = new ConcurrentLinkedQueue<>();

  void watch(CpSolver solver) {
    running.add(solver);
  }

  /**
   * Requests the solvers to stop. One that is starting may miss it, so repeat until all have ended.
   */
  public void ask() {
    running.forEach(CpSolver::stopSearch);
  }
}
