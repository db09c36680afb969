package io.tallystick.nostro.payout;

import io.tallystick.base.TallystickException;
import io.tallystick.nostro.order.PayOut;
import io.tallystick.program.forgotten.Due;
import java.util.List;

/**
 * A program's automatic pay-outs, as {@link PayOutRunner} reads them. Their amounts and references
 * are fixed on the ledger, so that every server makes the same ones.
 */
public interface PayOutSchedule {
  /** The pay-outs that have not ended, oldest first. */
  List<PayOut> due();

  /** Asked just before each of them, since an earlier one may have used up a limit. */
  default boolean isStillDue(PayOut payOut) {
    return true;
  }

  /** The earliest time at which a lost history could have paid it. Called only after a recovery. */
  Due since(PayOut payOut);

  /**
   * Records that a pay-out is booked, or never will be. Several servers may call it for one
   * pay-out.
   */
  void end(PayOut payOut);

  /** Called after each refusal. The runner tries the pay-out again while it stays {@link #due}. */
  default void refused(PayOut payOut, TallystickException reason) {}
}
