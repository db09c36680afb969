package io.tallystick.program.ledger;

import io.tallystick.base.Checks;

/**
 * Money from one account to another.
 *
 * @param debit name of the account that pays
 * @param credit name of the account that is paid
 * @param amount minor units, 0 and more
 * @param ledger a currency, or {@link Ops#LEDGER}
 */
public record Movement(String debit, String credit, long amount, String ledger) {
  public Movement {
    Checks.that(amount >= 0, "no negative amount moves");
    Checks.that(!debit.equals(credit), "money moves between two accounts");
  }

  /** The same money back. */
  public Movement back() {
    return new Movement(/* debit= */ credit, /* credit= */ debit, amount, ledger);
  }
}
