package io.tallystick.api.endpoint.submission;

import io.tallystick.api.http.Answer;
import io.tallystick.settlement.Outcome;

/** Builds the response to a submission, in the format that the request asked for. */
@FunctionalInterface
public interface OutcomeEncoder {
  /**
   * Called when the outcome is known, from the engine or from a lookup: usually on the connection's
   * thread, but possibly on any other, so it must not block. A lookup that completes after its
   * timeout still calls it, so it may run more than once for a request.
   */
  Answer encode(Outcome outcome);
}
