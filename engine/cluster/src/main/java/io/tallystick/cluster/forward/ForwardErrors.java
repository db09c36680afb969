package io.tallystick.cluster.forward;

import io.tallystick.base.CommonError;
import io.tallystick.base.TallystickException;
import io.tallystick.cluster.error.ClusterError;
import io.tallystick.cluster.wire.WireErrors;
import io.tallystick.ordering.error.OrderingError;
import io.tallystick.settlement.SettlementError;

/** Creates errors for callers of forwarding. */
final class ForwardErrors {
  private static final long SOON_MS = 1_000;

  private ForwardErrors() {}

  static boolean isUnreadable(Throwable problem) {
    TallystickException known = WireErrors.known(problem);
    return known != null && known.is(ClusterError.FORWARD_LAYOUT_UNKNOWN);
  }

  static TallystickException noLeader(long electionMs) {
    return SettlementError.NO_LEADER.retry("the leader is unknown or unreachable", electionMs);
  }

  static TallystickException notLeader(long electionMs) {
    return OrderingError.NOT_LEADER.retry(
        "the supposed leader does not lead; the body did not enter", electionMs);
  }

  static TallystickException full() {
    return ClusterError.FORWARD_QUEUE_FULL.retry(
        "too many bodies are being forwarded to the leader; slow down", SOON_MS);
  }

  static TallystickException deadlinePassed() {
    return SettlementError.DEADLINE_PASSED.retry(
        "the deadline passed before the body was forwarded to the leader", SOON_MS);
  }

  static TallystickException stopping() {
    return SettlementError.NODE_STOPPING.retry("the node is stopping", SOON_MS);
  }

  static TallystickException otherHistory() {
    return ClusterError.FORWARD_HISTORY_DIFFERS.retry(
        "the supposed leader belongs to another history of the group; the body did not enter",
        SOON_MS);
  }

  static TallystickException unreadable(String why) {
    return ClusterError.FORWARD_LAYOUT_UNKNOWN.retry(
        "the leader does not support this body (" + why + "); it did not enter", SOON_MS);
  }

  static TallystickException unknown(String why) {
    return CommonError.OUTCOME_UNKNOWN.error(why + "; retrying the same ids is safe");
  }
}
