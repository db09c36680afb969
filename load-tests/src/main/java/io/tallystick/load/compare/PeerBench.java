package io.tallystick.load.compare;

import io.tallystick.load.process.Repetitions;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Runs every database with every workload once per repetition, reversing the order each time, so
 * that a machine that speeds up or slows down favours none.
 */
final class PeerBench {
  /** Starts a database on new files, applies the load, checks its contents, and removes it. */
  interface Measurement {
    /**
     * @throws io.tallystick.base.TallystickException {@code check_failed} if its contents differ
     *     from what it acknowledged
     */
    PeerRun measure(Workload workload, int repetition) throws IOException;

    default boolean supports(Workload workload) {
      return true;
    }
  }

  private PeerBench() {}

  /**
   * Returns all runs in the order in which they were made; the callback receives each run when it
   * ends.
   */
  static List<PeerRun> run(
      Map<Peer, Measurement> peers,
      List<Workload> workloads,
      int repetitions,
      Consumer<PeerRun> told)
      throws IOException {
    List<PeerRun> runs = new ArrayList<>();
    for (int repetition = 1; repetition <= repetitions; repetition++) {
      List<Peer> order = Repetitions.order(List.copyOf(peers.keySet()), repetition);
      for (Workload workload : workloads) {
        for (Peer peer : order) {
          if (peers.get(peer).supports(workload)) {
            PeerRun run = peers.get(peer).measure(workload, repetition);
            runs.add(run);
            told.accept(run);
          }
        }
      }
    }
    return runs;
  }
}
