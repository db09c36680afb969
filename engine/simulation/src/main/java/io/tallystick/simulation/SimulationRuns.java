package io.tallystick.simulation;

import io.tallystick.base.CommonError;
import io.tallystick.base.DaemonThreads;
import io.tallystick.simulation.error.SimulationError;
import io.tallystick.simulation.node.NodeBuild;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Runs many seeds on several threads; each run stays on one thread. */
public final class SimulationRuns {
  private SimulationRuns() {}

  /** As below, with correct nodes. */
  public static SimulationTotals run(
      long first, long count, int threads, SimulationPlan plan, Consumer<SimulationResult> done) {
    return run(first, count, threads, plan, NodeBuild::new, done);
  }

  /**
   * Runs {@code count} seeds, starting at {@code first}.
   *
   * @param threads number of parallel runs, at least 1; each takes about 60 MiB of heap
   * @param build creates the nodes of each run
   * @param done receives each result, on any of the threads
   * @return the totals of all runs
   */
  public static SimulationTotals run(
      long first,
      long count,
      int threads,
      SimulationPlan plan,
      Supplier<NodeBuild> build,
      Consumer<SimulationResult> done) {
    SimulationTotals totals = new SimulationTotals();
    AtomicLong next = new AtomicLong();
    ExecutorService workers =
        Executors.newFixedThreadPool(threads, new DaemonThreads("simulation"));
    try {
      List<Future<?>> working = new ArrayList<>();
      for (int i = 0; i < threads; i++) {
        working.add(
            workers.submit(
                () -> {
                  SimulationMemory memory = new SimulationMemory();
                  for (long at = next.getAndIncrement(); at < count; at = next.getAndIncrement()) {
                    SimulationResult result =
                        new Simulation(first + at, plan, memory, build.get()).run();
                    totals.add(result);
                    done.accept(result);
                  }
                }));
      }
      for (Future<?> each : working) {
        each.get();
      }
      return totals;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw CommonError.INTERRUPTED.error("the simulation was interrupted", e);
    } catch (ExecutionException e) {
      throw SimulationError.SIMULATION_FAILED.error("the simulation itself failed", e.getCause());
    } finally {
      workers.shutdownNow();
    }
  }
}
