package io.tallystick.load.driver;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tallystick.load.common.ServerMetrics;
import io.tallystick.load.common.Stages;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Reads all nodes' metrics during the measured part of a run, on its own thread, since a silent
 * node delays each reading. The readings in between serve a run that is cut short, whose temporary
 * nodes are gone by then.
 */
final class StageWatch implements Runnable {
  private static final long EVERY_NANOS = TimeUnit.SECONDS.toNanos(5);

  private final Supplier<ServerMetrics> metrics;
  private final Window window;
  private final RunState state;
  private ServerMetrics first;
  private ServerMetrics last;

  /**
   * @param atStart read before the first request
   */
  StageWatch(
      Supplier<ServerMetrics> metrics, ServerMetrics atStart, Window window, RunState state) {
    this.metrics = metrics;
    this.window = window;
    this.state = state;
    this.first = atStart;
    this.last = atStart;
  }

  @Override
  public void run() {
    Interruption interruption = state.interruption();
    long due = window.steadyNanos();
    if (due != window.startNanos()) {
      if (!interruption.sleepUntil(due)) {
        return;
      }
      // Here, because the sampling thread runs late exactly when the server pauses.
      state.pause().restart();
      first = metrics.get();
      last = first;
    }
    while (!window.over(due)) {
      due += Math.min(EVERY_NANOS, window.endNanos() - due);
      boolean goesOn = interruption.sleepUntil(due);
      ServerMetrics now = metrics.get();
      if (!interruption.isRequested() || readNodes(now) >= readNodes(last)) {
        last = now;
      }
      if (!goesOn) {
        return;
      }
    }
  }

  private static long readNodes(ServerMetrics reading) {
    return reading.nodes().stream().filter(node -> node.problem().isEmpty()).count();
  }

  /** To be read after {@link #run} has ended. */
  ObjectNode stages() {
    return Stages.between(first, last).json();
  }
}
