package io.tallystick.queue.error;

import static io.tallystick.base.ErrorKind.CONFLICT;
import static io.tallystick.base.ErrorKind.INTERNAL;
import static io.tallystick.base.ErrorKind.INVALID;
import static io.tallystick.base.ErrorKind.NOT_FOUND;
import static io.tallystick.base.ErrorKind.UNPROCESSABLE;
import static io.tallystick.base.ErrorKind.UNSUPPORTED;

import io.tallystick.base.ErrorCode;
import io.tallystick.base.ErrorKind;

/** The errors of the payment queue. */
public enum QueueError implements ErrorCode {
  AMOUNT_NEGATIVE(INVALID, "A balance or payment in a scenario for the queue is below zero."),
  CONTROL_WITHOUT_POLICY(
      UNPROCESSABLE, "The account `control` has no policy, so the program books nothing."),
  FIELD_TYPE(INVALID, "A field of a scenario for the queue has the wrong JSON type."),
  NO_PAYMENTS(NOT_FOUND, "The queue has no payments for this currency and day."),
  PAYEE_IS_PAYER(UNPROCESSABLE, "A payment names the same bank as payer and payee."),
  PAYMENT_CHANGING(CONFLICT, "Other processes kept changing the queued payment."),
  PAYMENT_ENDED(UNPROCESSABLE, "The payment has already left the queue, so it cannot be changed."),
  PAYMENT_ID_REPEATED(CONFLICT, "Two payments of a scenario have the same id."),
  PAYMENT_NAME_MALFORMED(
      INVALID, "The payer, payee or reference of a payment has an invalid character or length."),
  PAYMENT_NOT_FOUND(NOT_FOUND, "The queue has no payment with this name."),
  PAYMENT_NOTE_MALFORMED(
      INVALID, "The ledger holds a queued payment whose note this release cannot read."),
  PAYMENT_REFUSED(
      UNPROCESSABLE,
      "The payment is invalid: its amount is out of range, it pays its own payer, or `not_after`"
          + " is not after `not_before`."),
  PAYMENT_REPEATED(INVALID, "A file has two payments with the same payer and reference."),
  SCENARIO_NOT_FOUND(UNPROCESSABLE, "The file has no scenario with this number."),
  SETTLEMENT_REFUSED(
      UNPROCESSABLE,
      "The ledger refused a settlement of the queue for a reason that a retry cannot change."),
  SOLVER_FAILED(INTERNAL, "The queue's solver ended with an exception."),
  SOLVER_MISSING(UNSUPPORTED, "The exact solver is not available on this platform."),
  SOLVER_RANGE(INVALID, "The amounts of a queue add up to more than the solver can handle."),
  TOO_MANY_PAYMENTS(UNPROCESSABLE, "The queue has too many payments for the mode `exact`.");

  private final ErrorKind kind;
  private final String meaning;

  QueueError(ErrorKind kind, String meaning) {
    this.kind = kind;
    this.meaning = meaning;
  }

  @Override
  public ErrorKind kind() {
    return kind;
  }

  @Override
  public String meaning() {
    return meaning;
  }
}
