package io.tallystick.fx.ledger;

import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import io.tallystick.client.RowResult;
import io.tallystick.program.ledger.Ops;

/** Refusals by the ledger that the desk does not handle itself. */
public final class Refusals {
  /** Code of a refusal that the desk cannot resolve. */
  public static final String TRANSFER_REFUSED = "transfer_refused";

  private Refusals() {}

  /**
   * The error shown to operators.
   *
   * @param what the refused action, such as {@code trade A/17}
   */
  public static TallystickException error(String what, RowResult result) {
    String cure = result.is(Ops.NO_POLICY) ? ": " + Ops.POLICY_MISSING : "";
    return TallystickException.of(
        ErrorKind.UNPROCESSABLE,
        TRANSFER_REFUSED,
        "the ledger refused the %s: %s%s".formatted(what, result.result(), cure));
  }
}
