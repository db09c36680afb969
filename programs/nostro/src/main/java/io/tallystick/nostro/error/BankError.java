package io.tallystick.nostro.error;

import static io.tallystick.base.ErrorKind.CONFLICT;
import static io.tallystick.base.ErrorKind.INTERNAL;
import static io.tallystick.base.ErrorKind.INVALID;
import static io.tallystick.base.ErrorKind.NOT_FOUND;
import static io.tallystick.base.ErrorKind.TOO_LARGE;
import static io.tallystick.base.ErrorKind.UNAVAILABLE;
import static io.tallystick.base.ErrorKind.UNPROCESSABLE;

import io.tallystick.base.ErrorCode;
import io.tallystick.base.ErrorKind;

/** The errors and alarms of payment orders and of the settlement banks' files. */
public enum BankError implements ErrorCode {
  AMOUNT_ABOVE_ITEM(UNPROCESSABLE, "The amount is more than that of the open item."),
  ARCHIVE_TOO_LARGE(TOO_LARGE, "A ZIP archive from a bank is too large to be loaded as one file."),
  BANK_ENTRY(
      UNPROCESSABLE, "Alarm: a bank's file was loaded, and left an alarm or a member's debt."),
  BANK_FILE_REFUSED(UNPROCESSABLE, "Alarm: a file from a settlement bank could not be loaded."),
  CREDIT_DISPUTED(
      UNPROCESSABLE,
      "The bank has corrected a credit, and the step waits until its open item is decided."),
  CREDIT_NOT_AVAILABLE(
      UNPROCESSABLE,
      "The bank's credit has a later value date, so the money is not available yet."),
  ENTRY_NOT_ATTRIBUTED(
      UNPROCESSABLE,
      "The bank entry cannot be taken back, because it is not assigned to anyone, or is already"
          + " closed."),
  ENTRY_NOT_BOOKED(
      UNAVAILABLE,
      "Another process kept changing the nostro account's books while a bank's file was loaded."),
  ENTRY_OF_ORDER(
      UNPROCESSABLE,
      "The bank's credit is the return of a payment order, so it cannot be treated as a pay-in."),
  ENTRY_REFUSED(
      UNPROCESSABLE, "The ledger refused to book a bank entry, even to the suspense account."),
  ENTRY_UNREADABLE(INTERNAL, "The ledger holds a bank entry whose note this release cannot read."),
  FILE_NOT_LOADED(UNPROCESSABLE, "Loading a bank's file failed part of the way."),
  ID_ALREADY_FAILED(
      UNPROCESSABLE,
      "The ledger refused this decision on an open item before, which used up its id."),
  ITEM_ENDS_OTHERWISE(UNPROCESSABLE, "This command does not apply to this kind of open item."),
  ITEM_NOT_ON_STATEMENT(
      UNPROCESSABLE, "The open item is known only from a notice, and not yet from a statement."),
  ITEM_NOT_RETURNABLE(
      CONFLICT, "Only an unidentified credit that is still in suspense can be returned."),
  ITEM_ON_STATEMENT(
      UNPROCESSABLE, "The open item cannot be dropped, because a statement confirms it."),
  ITEMS_DO_NOT_MATCH(UNPROCESSABLE, "The named open items do not offset each other."),
  MESSAGE_MALFORMED(INVALID, "A bank's file or a SWIFT message is damaged or incomplete."),
  MESSAGE_TYPE_MISSING(
      INVALID, "An MT900 or MT910 lacks the header that says whether it is a debit or a credit."),
  MESSAGE_UNSUPPORTED(INVALID, "The program does not read this type of message."),
  NOSTRO_LOST(UNPROCESSABLE, "The new table `nostros` lacks or changes an account that is in use."),
  NOSTRO_RENAMED(
      CONFLICT,
      "The bank account's statements were booked under another name than the table now gives it."),
  NOSTRO_SHARED(UNPROCESSABLE, "Another program already uses this bank account."),
  NOSTRO_SHORT(UNPROCESSABLE, "The bank account does not hold enough money for the pay-out."),
  NOSTRO_UNKNOWN(UNPROCESSABLE, "The table `nostros` has no row for the bank account."),
  NOSTROS_TOO_MANY(UNPROCESSABLE, "Too many rows of the table `nostros` change in one load."),
  OPEN_ITEM_NOT_FOUND(NOT_FOUND, "No open item has this name."),
  ORDER_CHANGING(UNAVAILABLE, "Another process changed the payment order at the same time."),
  ORDER_DOES_NOT_FIT(
      UNPROCESSABLE, "The bank entry or answer does not fit the payment order's amount or state."),
  ORDER_HAS_NOSTRO(
      UNPROCESSABLE,
      "The pay-out was ordered from a nostro account, so only the bank's statement can confirm"
          + " it."),
  ORDER_OVERDUE(
      UNPROCESSABLE, "Alarm: the statement of a later day has come without an order's debit."),
  ORDER_REJECTED(
      CONFLICT,
      "The bank rejected the payment order with this reference. A new payment needs a new"
          + " reference."),
  ORDER_SENT(CONFLICT, "The payment order was sent before it could be withdrawn."),
  PAY_IN_AMBIGUOUS(UNPROCESSABLE, "Several members have a pay-in with this reference."),
  PAY_IN_NOT_FOUND(NOT_FOUND, "The name fits nothing that the open item could be matched with."),
  PAY_IN_OVERDUE(
      UNPROCESSABLE,
      "Alarm: the bank's statements lack a manual pay-in after two business days, or recorded"
          + " funding after its value date."),
  PAY_OUT_REFUSED(
      UNPROCESSABLE,
      "Alarm: an automatic pay-out was refused (\"is not made\"), or the file of a booked pay-out"
          + " cannot be written (\"waits for its file\")."),
  PAYER_UNKNOWN(
      UNPROCESSABLE,
      "A credit cannot be returned, because the bank's report lacks a detail of its payer."),
  REPORTED_BY_BANK(
      CONFLICT,
      "The bank has already reported this payment, so a manual pay-in would credit it twice."),
  SETTLEMENT_INSTRUCTION_MISSING(
      UNPROCESSABLE, "The member has no bank account on record for this currency."),
  STATEMENT_DATE_WRONG(UNPROCESSABLE, "A bank statement is dated in the future."),
  STATEMENT_INCOMPLETE(UNPROCESSABLE, "A bank statement lacks its opening or closing balance."),
  STATEMENT_MISSING(NOT_FOUND, "No statement is loaded for the account or day."),
  STATEMENT_OVERDUE(
      UNPROCESSABLE, "Alarm: a bank statement has not arrived by the account's `statement_due`."),
  STATEMENT_SUM_WRONG(
      UNPROCESSABLE,
      "The entries of a bank statement do not lead from its opening to its closing balance."),
  STATEMENTS_NOT_NAMED(
      UNPROCESSABLE, "The command must name the statements that make up the booking day."),
  SWEEP_ACCOUNT_USED(
      UNPROCESSABLE, "The `sweep_account` of a nostro is also a member's or a nostro account."),
  TOO_MANY_ITEMS(UNPROCESSABLE, "The command names more open items than one approval can cover.");

  private final ErrorKind kind;
  private final String meaning;

  BankError(ErrorKind kind, String meaning) {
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
