package io.tallystick.nostro.desk;

import io.tallystick.base.TallystickException;
import io.tallystick.nostro.load.BankFileLoading;
import io.tallystick.nostro.match.OpenItem;
import io.tallystick.nostro.money.BankTables;
import io.tallystick.nostro.money.MemberMoney;
import io.tallystick.nostro.order.PayOut;
import io.tallystick.nostro.table.Instruction;
import io.tallystick.program.calendar.Calendars;
import io.tallystick.program.cli.UndecidedView;
import io.tallystick.program.file.Pacs009;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Settled;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The program that uses the settlement banks: card clearing or the currency desk. */
public interface BankProgram {
  /** Its members' accounts on a ledger. */
  MemberMoney money(Ledger ledger);

  /** Its current tables. */
  BankTables tables(Ledger ledger);

  /**
   * The business days by which an order is dated. They are those of its booking, so that a file
   * which is written again has the same date.
   */
  Calendars calendars(Ledger ledger, long bookedNs);

  /** Decimal places of a currency. */
  int scale(Ledger ledger, String currency);

  /** Loads its banks' files. */
  default BankFileLoading loading(Ledger ledger, BankTables tables, InstantSource clock) {
    return new BankFileLoading(money(ledger), tables, currency -> scale(ledger, currency), clock);
  }

  /** Repays members' debts from what a settlement has just credited them. */
  default void collectDebts(Ledger ledger) {
    money(ledger).debts().collect(tables(ledger).members());
  }

  /**
   * The gate that every new pay-out to a member passes, in any currency and by any route. A program
   * checks its debts and suspensions here.
   *
   * @throws TallystickException of the kind {@code UNPROCESSABLE}, if the member is paid nothing
   */
  default void requirePayable(Ledger ledger, String member) {}

  /** The gate that the return of an unidentified credit passes. */
  default void requireReturnable(Ledger ledger, Instruction payer) {}

  /**
   * Minor units by which the program's own record of its funds in a currency exceeds its members'
   * money. Only a program that keeps such a record can have a difference.
   */
  default long recordedExcess(Ledger ledger, String currency) {
    return 0;
  }

  /** Books the {@link #recordedExcess} away, without moving any member's money. */
  default void correctRecord(Ledger ledger, String currency, String who) {}

  /** Follows an import of statements, so that the program can put the new pay-ins to use. */
  default void afterImport(Ledger ledger) {}

  /** By currency, the entries that are booked to a member, and that the program cannot explain. */
  default Map<String, List<OpenItem>> ownItems(Ledger ledger) {
    return Map.of();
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
  MemberPayment payment(Ledger ledger, PayOut payOut, Booker booker, String who);

  /**
   * The transfer that has booked a pay-out; empty until its money has moved.
   *
   * @throws TallystickException {@code reference_used} if another amount was booked
   */
  Optional<Settled> booking(Ledger ledger, PayOut payOut);

  /** The advice of a pay-out that was booked without a nostro account. It is the same each time. */
  Pacs009.Order advice(Ledger ledger, PayOut payOut, Settled booking);
}
