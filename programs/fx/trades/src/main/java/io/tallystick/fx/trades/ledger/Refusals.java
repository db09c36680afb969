package io.tallystick.fx.trades.ledger;

import io.tallystick.base.TallystickException;
import io.tallystick.client.RowResult;
import io.tallystick.program.error.ProgramError;
import io.tallystick.program.ledger.Ops;

/** Refusals by the ledger that the desk does not handle itself. */
public final class Refusals {

  private Refusals() {}

  /**
   * The error shown to operators.
   *
   * @param what the refused action, such as {@code trade A/17}
   */
  public static TallystickException error(String what, RowResult result) {
    String cure = result.is(Ops.NO_POLICY) ? ": " + Ops.POLICY_MISSING : "";
    return ProgramError.TRANSFER_REFUSED.error(
        "the ledger refused the %s: %s%s".formatted(what, result.result(), cure));
  }
}
