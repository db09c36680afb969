package io.tallystick.nostro.desk;

import io.tallystick.nostro.ledger.BankTables;
import io.tallystick.nostro.ledger.Debts;
import io.tallystick.nostro.ledger.MemberMoney;
import io.tallystick.program.ledger.Ledger;

/** The program that uses the settlement banks: card clearing or the currency desk. */
public interface BankProgram {
  /** Its members' accounts on a ledger. */
  MemberMoney money(Ledger ledger);

  /** Its tables in force. */
  BankTables tables(Ledger ledger);

  /** Decimal places of a currency. */
  int scale(Ledger ledger, String currency);

  /** Repays members' debts from what a settlement has just credited them. */
  default void collectDebts(Ledger ledger) {
    new Debts(ledger, money(ledger)).collect(tables(ledger).members());
  }

  /**
   * The money of a pay-out.
   *
   * @param who pays, for the note
   */
  MemberPayment payment(Ledger ledger, PayOut payOut, String who);
}
