package io.tallystick.simulation.node;

import io.tallystick.ordering.raft.ReplicaId;
import io.tallystick.simulation.disk.SimulatedDisk;
import io.tallystick.simulation.world.SimulatedClock;
import io.tallystick.simulation.world.SimulatedProcess;
import java.util.Set;
import java.util.SplittableRandom;

/**
 * Parts of a node that outlive its process.
 *
 * @param number number of the node, from 0
 * @param departures content of the file of that name, which is replaced atomically
 */
record Machine(
    int number,
    SimulatedProcess process,
    SimulatedDisk disk,
    Set<ReplicaId> departures,
    SimulatedClock clock,
    Pace pace,
    SplittableRandom random,
    NodeBuild.Around around) {
  /** Schedules a step of the current process. */
  void later(long nanos, Runnable work) {
    around.schedule().in(nanos, process, () -> around.step().accept(work));
  }
}
