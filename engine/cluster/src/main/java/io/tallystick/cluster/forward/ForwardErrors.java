package io.tallystick.cluster.forward;

import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import io.tallystick.cluster.wire.WireErrors;

/** Creates errors for callers of forwarding. */
final class ForwardErrors {
  private static final long SOON_MS = 1_000;

  /** Code of a leader's refusal of a body that its release cannot read; the body did not enter. */
  private static final String LAYOUT_UNKNOWN = "forward_layout_unknown";

  private ForwardErrors() {}

  static boolean isUnreadable(Throwable problem) {
    TallystickException known = WireErrors.known(problem);
    return known != null && known.code().equals(LAYOUT_UNKNOWN);
  }

  static TallystickException noLeader(long electionMs) {
    return TallystickException.retry(
        ErrorKind.UNAVAILABLE, "no_leader", "the leader is unknown", electionMs);
  }

  static TallystickException notLeader(long electionMs) {
    return TallystickException.retry(
        ErrorKind.UNAVAILABLE,
        "not_leader",
        "the supposed leader does not lead; the body did not enter",
        electionMs);
  }

  static TallystickException full() {
    return TallystickException.retry(
        ErrorKind.TOO_MANY,
        "forward_queue_full",
        "too many bodies are being forwarded to the leader; slow down",
        SOON_MS);
  }

  static TallystickException deadlinePassed() {
    return TallystickException.retry(
        ErrorKind.UNAVAILABLE,
        "deadline_passed",
        "the deadline passed before the body was forwarded to the leader",
        SOON_MS);
  }

  static TallystickException stopping() {
    return TallystickException.retry(
        ErrorKind.UNAVAILABLE, "node_stopping", "the node is stopping", SOON_MS);
  }

  static TallystickException otherHistory() {
    return TallystickException.retry(
        ErrorKind.UNAVAILABLE,
        "forward_history_differs",
        "the supposed leader belongs to another history of the group; the body did not enter",
        SOON_MS);
  }

  static TallystickException unreadable(String why) {
    return TallystickException.retry(
        ErrorKind.UNAVAILABLE,
        LAYOUT_UNKNOWN,
        "the leader does not support this body (" + why + "); it did not enter",
        SOON_MS);
  }

  static TallystickException unknown(String why) {
    return TallystickException.of(
        ErrorKind.OUTCOME_UNKNOWN, "outcome_unknown", why + "; retrying the same ids is safe");
  }
}
