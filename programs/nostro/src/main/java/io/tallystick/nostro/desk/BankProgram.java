package io.tallystick.nostro.desk;

import io.tallystick.base.TallystickException;
import io.tallystick.nostro.ledger.BankLedger;
import io.tallystick.nostro.ledger.BankTables;
import io.tallystick.nostro.ledger.Debts;
import io.tallystick.nostro.ledger.MemberMoney;
import io.tallystick.nostro.table.Nostro;
import io.tallystick.program.calendar.Calendars;
import io.tallystick.program.cli.UndecidedView;
import io.tallystick.program.ledger.Ledger;
import java.util.List;
import java.util.function.Predicate;

/** The program that uses the settlement banks: card clearing or the currency desk. */
public interface BankProgram {
  /** Its members' accounts on a ledger. */
  MemberMoney money(Ledger ledger);

  /** Its current tables. */
  BankTables tables(Ledger ledger);

  /** The business days by which its orders are dated, according to its current tables. */
  Calendars calendars(Ledger ledger);

  /** Decimal places of a currency. */
  int scale(Ledger ledger, String currency);

  /**
   * Records that an operator enters a pay-in: an equal credit from the bank then waits for a
   * decision, even before the pay-in is approved. Refuses one that the bank has already reported,
   * since it would count twice.
   *
   * @param mayReceive selects among the nostro accounts of the currency
   */
  default void announcePayIn(
      Ledger ledger,
      String member,
      String currency,
      long amount,
      String reference,
      Predicate<Nostro> mayReceive) {
    BankTables tables = tables(ledger);
    for (Nostro nostro : tables.nostros()) {
      if (nostro.currency().equals(currency) && mayReceive.test(nostro)) {
        new BankLedger(ledger, money(ledger), nostro, tables)
            .announcePayIn(member, amount, reference);
      }
    }
  }

  /** Repays members' debts from what a settlement has just credited them. */
  default void collectDebts(Ledger ledger) {
    new Debts(ledger, money(ledger)).collect(tables(ledger).members());
  }

  /**
   * The gate that every new pay-out to a member passes, in any currency and by any route. A program
   * adds its own overdue debts and suspensions.
   *
   * @throws TallystickException of the kind {@code UNPROCESSABLE}, if the member is paid nothing
   */
  default void requirePayable(Ledger ledger, String member) {
    new Debts(ledger, money(ledger)).requireNone(member);
  }

  /** The pay-outs of the program's queue that wait for a person after a recovery. */
  default List<UndecidedView.Line> undecidedInQueue(Ledger ledger) {
    return List.of();
  }

  /**
   * The money of a pay-out.
   *
   * @param who pays, for the note
   */
  MemberPayment payment(Ledger ledger, PayOut payOut, String who);
}
