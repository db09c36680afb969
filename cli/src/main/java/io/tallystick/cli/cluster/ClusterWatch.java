package io.tallystick.cli.cluster;

import io.tallystick.base.TallystickException;
import io.tallystick.base.process.Waiting;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;

/** Watches a cluster's processes and reports when one ends or is restarted. */
public final class ClusterWatch {
  private static final long LOOK_MS = 500;

  /** Exit codes of a node that was asked to stop: its own, or that of a JVM after SIGTERM. */
  private static final Set<Integer> STOPPED = Set.of(0, 128 + 15);

  private final ClusterControl control;
  private final Consumer<String> told;

  public ClusterWatch(ClusterControl control, Consumer<String> told) {
    this.control = control;
    this.told = told;
  }

  /**
   * Returns when no process of the cluster is running.
   *
   * @throws TallystickException {@code node_ended} if a node started by this process ended without
   *     being asked to
   */
  public void untilAllEnd() {
    Map<Integer, Optional<Long>> before = new TreeMap<>();
    while (true) {
      ClusterFile file = control.file();
      for (ClusterFile.Node node : file.nodes()) {
        Optional<Long> pid = node.runningProcess().map(ProcessNote::pid);
        Optional<Long> last = before.getOrDefault(node.node(), pid);
        before.put(node.node(), pid);
        if (!last.equals(pid)) {
          told.accept(
              pid.isEmpty()
                  ? "node " + node.node() + " ended (process " + last.orElseThrow() + ")"
                  : "node " + node.node() + " was started (process " + pid.get() + ")");
        }
      }
      if (!file.isRunning()) {
        requireStopped(file);
        return;
      }
      Waiting.pause(LOOK_MS);
    }
  }

  private void requireStopped(ClusterFile file) {
    for (ClusterFile.Node node : file.nodes()) {
      OptionalInt code = control.exitCode(node.node());
      if (code.isPresent() && !STOPPED.contains(code.getAsInt())) {
        throw ClusterStart.ended(control, node.node(), "the cluster was stopped");
      }
    }
  }
}
