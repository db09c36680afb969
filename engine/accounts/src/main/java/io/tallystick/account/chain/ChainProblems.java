package io.tallystick.account.chain;

import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import io.tallystick.cluster.wire.WireErrors;
import io.tallystick.persistence.error.PersistenceError;

/** Creates errors for the submitter of a chain without a result. */
final class ChainProblems {
  static final long RETRY_AFTER_MS = 1_000;

  private ChainProblems() {}

  /** Nothing has entered; the same chain may be accepted shortly. */
  static TallystickException unavailable(String why) {
    return PersistenceError.POLICY_UNAVAILABLE.retry(
        "The chain debits guarded accounts, and " + why + "; try again.", RETRY_AFTER_MS);
  }

  /** Converts a failure of an account's actor. Actors move no money, so nothing has entered. */
  static TallystickException nothingEntered(Throwable problem) {
    TallystickException known = problem == null ? null : WireErrors.known(problem);
    return known == null || known.kind() == ErrorKind.OUTCOME_UNKNOWN
        ? unavailable("an account's actor did not respond")
        : known;
  }
}
