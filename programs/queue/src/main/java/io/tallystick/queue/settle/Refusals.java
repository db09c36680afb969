package io.tallystick.queue.settle;

import io.tallystick.base.TallystickException;
import io.tallystick.client.RowResult;
import io.tallystick.program.error.ProgramError;
import io.tallystick.program.ledger.Ops;
import io.tallystick.program.ledger.Posting;
import io.tallystick.queue.error.QueueError;
import io.tallystick.queue.settle.payment.PaymentName;
import java.util.List;

/** Refusals by the ledger that end a command. */
final class Refusals {

  private Refusals() {}

  static TallystickException of(RowResult result) {
    return result.is(Ops.NO_POLICY)
        ? QueueError.CONTROL_WITHOUT_POLICY.error(Ops.POLICY_MISSING)
        : ProgramError.TRANSFER_REFUSED.error("the ledger refused a transfer: " + result.result());
  }

  static TallystickException accountClosed(Posting broken) {
    return ProgramError.ACCOUNT_CLOSED.error(
        broken.movement().debit()
            + " or "
            + broken.movement().credit()
            + " is closed: open it, then run again");
  }

  static TallystickException referencesUsed(List<PaymentName> names, int entered) {
    if (entered == 1) {
      return referenceUsed(names.get(0));
    }
    return ProgramError.REFERENCE_USED.error(
        "%d of %d payments exist with different values, the first is %s: use new references; "
                .formatted(names.size(), entered, names.get(0))
            + "the others are queued for the next run");
  }

  static TallystickException referenceUsed(PaymentName name) {
    return ProgramError.REFERENCE_USED.error(
        name + " exists with different values: use a new reference for a new payment");
  }
}
