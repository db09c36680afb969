package io.tallystick.ordering;

import io.tallystick.base.CommonError;
import io.tallystick.base.TallystickException;
import io.tallystick.ordering.error.OrderingError;
import io.tallystick.ordering.raft.ReplicaId;

/** Creates the errors that ordering returns to its callers. */
final class OrderingErrors {
  private OrderingErrors() {}

  static TallystickException notLeader(long retryAfterMs) {
    return OrderingError.NOT_LEADER.retry("this replica does not lead now", retryAfterMs);
  }

  static TallystickException busy(long retryAfterMs) {
    return OrderingError.ORDERING_BUSY.retry(
        "the limit on proposals waiting for fsync is reached", retryAfterMs);
  }

  static TallystickException notReady(long retryAfterMs) {
    return OrderingError.ORDERING_NOT_READY.retry("the ordering log is being opened", retryAfterMs);
  }

  static TallystickException stopped() {
    return OrderingError.ORDERING_STOPPED.error("this replica has stopped");
  }

  static TallystickException changeLost() {
    return CommonError.OUTCOME_UNKNOWN.error(
        "this replica lost leadership before the change of members was settled");
  }

  static TallystickException notVoter(ReplicaId target) {
    return OrderingError.NOT_A_VOTER.error("replica " + target + " is not another voter");
  }

  static TallystickException transferFailed(ReplicaId target, long retryAfterMs) {
    return OrderingError.TRANSFER_FAILED.retry(
        "replica " + target + " did not take over leadership in time", retryAfterMs);
  }

  static TallystickException notSettled(long index, long retryAfterMs) {
    return OrderingError.ENTRY_NOT_SETTLED.retry(
        "entry " + index + " is not settled here, or no longer stored", retryAfterMs);
  }

  static TallystickException readNotConfirmed(long retryAfterMs) {
    return OrderingError.READ_NOT_CONFIRMED.retry(
        "no leader confirmed the read in time", retryAfterMs);
  }

  static TallystickException readsBusy(long retryAfterMs) {
    return OrderingError.ORDERING_BUSY.retry(
        "the limit on waiting read barriers is reached", retryAfterMs);
  }

  static TallystickException leads() {
    return OrderingError.ORDERING_LEADS.error(
        "this replica leads, so its log already has everything settled");
  }

  static TallystickException consumerOpen() {
    return OrderingError.ORDERING_CONSUMER_OPEN.error(
        "the settled order is already being read or restarted");
  }

  static TallystickException tooLarge(int length, int entryBytesMax) {
    return OrderingError.ENTRY_TOO_LARGE.error(
        "an entry of " + length + " bytes exceeds the limit of " + entryBytesMax);
  }

  static TallystickException outcomeUnknown(Throwable cause) {
    return CommonError.OUTCOME_UNKNOWN.error(
        "this replica failed while accepting the entry", cause);
  }
}
