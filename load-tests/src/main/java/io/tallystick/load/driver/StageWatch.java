package io.tallystick.load.driver;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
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

  /** The first intervals are shorter, for a run that is cut short early. */
  private static final long FIRST_NANOS = TimeUnit.SECONDS.toNanos(1);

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
    for (long step = FIRST_NANOS; !window.over(due); step = Math.min(2 * step, EVERY_NANOS)) {
      due += Math.min(step, window.endNanos() - due);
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
    if (first.equals(last) && state.interruption().isRequested()) {
      return JsonNodeFactory.instance
          .objectNode()
          .put("unavailable", "The run ended before the metrics were read again.");
    }
    return Stages.between(first, last).json();
  }
}
