package io.tallystick.cluster.forward;

import io.tallystick.settlement.Outcome;
import io.tallystick.settlement.ReturnPath;

/** Lets the leader respond to the node that received a request. Thread-safe. */
public final class DirectAnswers {
  /** Called by the apply thread; must not block. */
  @FunctionalInterface
  public interface Route {
    /** Returns false if that node is unknown or unreachable, so that nothing was sent. */
    boolean send(ReturnPath path, Outcome outcome);
  }

  private volatile Route route = (path, outcome) -> false;

  /** Called once this node's account actors run. Until then, responses retrace their requests. */
  public void routeBy(Route newRoute) {
    route = newRoute;
  }

  /** See {@link Route#send}. */
  public boolean send(ReturnPath path, Outcome outcome) {
    return route.send(path, outcome);
  }
}
