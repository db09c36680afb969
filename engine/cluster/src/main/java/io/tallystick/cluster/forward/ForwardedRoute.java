package io.tallystick.cluster.forward;

import io.tallystick.settlement.Body;
import io.tallystick.settlement.Intake;
import io.tallystick.settlement.Outcome;
import java.util.concurrent.CompletionStage;

/**
 * Where the leader submits forwarded bodies: to its ring, until its account actors have started.
 * Thread-safe.
 */
public final class ForwardedRoute implements Intake {
  private final Intake ring;
  private volatile Intake route;

  public ForwardedRoute(Intake ring) {
    this.ring = ring;
    this.route = ring;
  }

  /** This node's own ring, which refuses bodies unless the node leads. */
  public Intake ring() {
    return ring;
  }

  /**
   * @param actors must pass each body on to {@link #ring}, and never to another node
   */
  public void passThrough(Intake actors) {
    route = actors;
  }

  @Override
  public CompletionStage<Outcome> submit(Body body, long deadlineNanos) {
    return route.submit(body, deadlineNanos);
  }
}
