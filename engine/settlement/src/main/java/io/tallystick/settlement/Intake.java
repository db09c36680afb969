package io.tallystick.settlement;

import java.util.concurrent.CompletionStage;

/**
 * Accepts bodies for the engine. Never blocks: if there is no room, the body fails immediately with
 * a retryable error.
 */
public interface Intake {
  /**
   * Orders and applies a body.
   *
   * @param deadlineNanos {@link System#nanoTime()} after which a body is refused ({@code
   *     UNAVAILABLE}) if it has not been proposed, and otherwise fails with {@code OUTCOME_UNKNOWN}
   * @return its outcome; fails with {@code TallystickException} of kind TOO_MANY or UNAVAILABLE
   *     (never entered) or OUTCOME_UNKNOWN
   */
  CompletionStage<Outcome> submit(Body body, long deadlineNanos);
}
