package io.tallystick.queue.sat;

import com.google.ortools.Loader;
import com.google.ortools.sat.CpModel;
import com.google.ortools.sat.CpSolver;
import com.google.ortools.sat.CpSolverStatus;
import java.util.Optional;

/** CP-SAT with its native library loaded. */
public final class CpSat {
  /**
   * Limits of a run.
   *
   * @param timeMs wall time
   * @param relativeGap accepted distance from the optimum; 0 for the optimum itself
   * @param cutsMax most constraints added to the linear relaxation
   */
  record Effort(long timeMs, double relativeGap, int cutsMax) {}

  private static final double MS_PER_SECOND = 1_000;

  /**
   * Puts all constraints into the linear relaxation. Without that, sums of amounts prove little.
   */
  private static final int LINEARIZATION_LEVEL = 2;

  private CpSat() {}

  /** Loads the library; empty if this platform has none. */
  public static Optional<CpSat> load() {
    try {
      Loader.loadNativeLibraries();
      return Optional.of(new CpSat());
    } catch (RuntimeException | LinkageError e) {
      return Optional.empty();
    }
  }

  /** Runs the solver in one thread. Another thread may stop it. */
  Solved solve(CpModel model, Effort effort, Stop stop) {
    CpSolver solver = new CpSolver();
    stop.watch(solver);
    solver
        .getParameters()
        .setMaxTimeInSeconds(effort.timeMs() / MS_PER_SECOND)
        .setNumWorkers(1)
        .setLinearizationLevel(LINEARIZATION_LEVEL)
        .setRelativeGapLimit(effort.relativeGap())
        .setMaxNumCuts(effort.cutsMax())
        .setCpModelProbingLevel(0)
        .setSymmetryLevel(0);
    return new Solved(solver, solver.solve(model));
  }

  /** A finished run. */
  record Solved(CpSolver solver, CpSolverStatus status) {
    /** Whether it has a solution. */
    boolean isFound() {
      return status == CpSolverStatus.OPTIMAL || status == CpSolverStatus.FEASIBLE;
    }

    /** Whether the solution is optimal within the gap, or it is proven that there is none. */
    boolean isProven() {
      return status == CpSolverStatus.OPTIMAL || status == CpSolverStatus.INFEASIBLE;
    }
  }
}
