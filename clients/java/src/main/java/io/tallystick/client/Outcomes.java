package io.tallystick.client;

import io.tallystick.base.CommonError;
import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import java.util.function.Supplier;

/** Failures after which the outcome of a submission is unknown. */
final class Outcomes {

  private Outcomes() {}

  /** Creates the failure of a submission that may have taken effect. */
  static TallystickException unknown(String message, Throwable cause) {
    return CommonError.OUTCOME_UNKNOWN.error(message, cause);
  }

  /**
   * Runs a step after a submission, such as parsing the response. If it fails, the outcome is
   * unknown, whatever the failure.
   */
  static <T> T afterSubmission(Supplier<T> step) {
    try {
      return step.get();
    } catch (TallystickException failure) {
      if (failure.kind() == ErrorKind.OUTCOME_UNKNOWN) {
        throw failure;
      }
      throw unknown("The request was sent, and its result is not known: " + text(failure), failure);
    }
  }

  private static String text(TallystickException failure) {
    return failure.getMessage() == null ? failure.code() : failure.getMessage();
  }
}
