package io.tallystick.nostro.item;

import io.tallystick.base.TallystickException;
import io.tallystick.nostro.error.BankError;
import io.tallystick.nostro.match.Placement;
import io.tallystick.nostro.money.NostroAccount;
import io.tallystick.nostro.register.Register;
import java.util.List;

/** Places an entry that people declare a sweep. */
final class SweepAssignment {
  private SweepAssignment() {}

  /**
   * @param amount minor units, negative for a debit
   * @throws TallystickException {@code amount_above_item} for a credit above what was swept
   */
  static Placement place(Register register, long amount) {
    NostroAccount account = register.account();
    long swept = Math.max(0, register.returnableSweeps());
    if (amount > swept) {
      throw BankError.AMOUNT_ABOVE_ITEM.error(
          "only %s is swept out of %s: assign at most that with --amount, and the rest to its owner"
              .formatted(
                  account.money().text(swept, account.nostro().currency()),
                  account.nostro().name()));
    }
    account.ledger().open(List.of(account.swept()));
    return Placement.SWEEP;
  }
}
