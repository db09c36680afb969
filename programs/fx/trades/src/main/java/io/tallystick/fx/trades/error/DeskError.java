package io.tallystick.fx.trades.error;

import static io.tallystick.base.ErrorKind.CONFLICT;
import static io.tallystick.base.ErrorKind.INTERNAL;
import static io.tallystick.base.ErrorKind.INVALID;
import static io.tallystick.base.ErrorKind.NOT_FOUND;
import static io.tallystick.base.ErrorKind.UNPROCESSABLE;

import io.tallystick.base.ErrorCode;
import io.tallystick.base.ErrorKind;

/** The errors and alarms of the desk's tables, settlement and defaults. */
public enum DeskError implements ErrorCode {
  ACCOUNT_VALUE(
      UNPROCESSABLE,
      "The trade waits, because the value of all the bank's balances would fall below zero."),
  ADVICES_LIMIT(
      UNPROCESSABLE, "The desk has reached its limit on this counterparty's net advices."),
  AGGREGATE_SHORT_POSITION_LIMIT(
      UNPROCESSABLE,
      "The trade waits, because the bank's short positions together would exceed its aggregate"
          + " limit."),
  AWAITING_APPROVAL(UNPROCESSABLE, "A payable's order waits for a second person."),
  BALANCES_UNSOLD(
      UNPROCESSABLE,
      "A loss cannot be written off while the defaulter still has a long balance, at the desk or"
          + " in the payment queue."),
  BANK_NOT_SUSPENDED(UNPROCESSABLE, "The step applies only to a suspended bank."),
  CHANGE_REQUESTED(
      UNPROCESSABLE,
      "Task: the counterparty has amended or cancelled a confirmed trade, and your bank has not."),
  CHANGE_UNCONFIRMED(
      UNPROCESSABLE,
      "Task: your bank has amended or cancelled a confirmed trade, and the counterparty has not."),
  CLAIM_OPEN(
      UNPROCESSABLE,
      "Task: an incoming payment fell short within the tolerance, or a return lacks its charges. The claim stops nothing."),
  CLOSE_OVERDUE(UNPROCESSABLE, "Alarm: a value date is still open long after its closing time."),
  CONFIRMATION_DIFFERS(
      UNPROCESSABLE, "The counterparty's confirmation differs from the desk's terms of the trade."),
  CONFIRMATION_UNMATCHED(
      UNPROCESSABLE, "Task: a counterparty has confirmed a trade that your bank has not captured."),
  COUNTERPARTY_OVERDUE(
      UNPROCESSABLE, "A payable waits, because a payment from the counterparty is overdue."),
  COVER_EXCEEDS_BALANCE(
      UNPROCESSABLE, "The cover would sell more than the defaulter has in the other currency."),
  COVER_EXCEEDS_DEBT(UNPROCESSABLE, "The cover is for more than the defaulter owes."),
  COVER_TOO_SMALL(UNPROCESSABLE, "The cover is so small that its counter-value rounds to zero."),
  CURRENCY_NOT_IN_PAIR(
      UNPROCESSABLE, "The pair of a cover does not contain the currency that is missing."),
  CURRENCY_SHORT(
      UNPROCESSABLE, "Alarm: the desk lacks the funds to pay out all long balances in a currency."),
  CUT_OFF_NEAR(
      UNPROCESSABLE,
      "Alarm: a task of a bank's own desk is still open an hour before its cut-off."),
  DEBIT_UNAPPLIED(
      UNPROCESSABLE,
      "A payable waits, because a debit in the counterparty's account or on a shared nostro may have paid it."),
  DEBT_UNPAID(UNPROCESSABLE, "A bank cannot be reinstated while it still owes money."),
  DESK_BUSY(CONFLICT, "Other processes of the desk kept booking first."),
  DESK_IS_BILATERAL(UNPROCESSABLE, "The command applies only to a club."),
  DESK_IS_CLUB(UNPROCESSABLE, "The command applies only to a bank's own desk."),
  DESK_KIND_FIXED(
      UNPROCESSABLE,
      "The tables would turn a club into a bank's own desk, or the reverse, or change its bank."),
  EXPOSURE_LIMIT(
      UNPROCESSABLE,
      "A payable waits, because paying it would exceed the counterparty's exposure limit."),
  FIXING_HELD(
      UNPROCESSABLE,
      "A payable waits, because one of its trades has an unconfirmed change or other settlement terms."),
  FIXING_NOT_VOIDABLE(
      UNPROCESSABLE, "Money has moved for the net or trade, so it cannot be booked again."),
  FIXING_OFFSET(
      UNPROCESSABLE,
      "A payable of a [changed trade](../fx/desk/changed-trades.md) waits, because the opposite receivable was written off."),
  FIXING_UNAGREED(
      UNPROCESSABLE, "A net waits, because the counterparty's advice is missing or differs."),
  FIXING_VOID(UNPROCESSABLE, "The net, payable or receivable is void."),
  FIXINGS_TOO_MANY(
      UNPROCESSABLE,
      "The command names more payables and receivables than fit into one request for approval."),
  FUNDS_NEEDED(
      UNPROCESSABLE,
      "A server does not book a pay-out, because the bank needs the balance for its trades."),
  HEADROOM_KEPT(
      UNPROCESSABLE,
      "The trade passes the risk tests but waits, because settling it now would raise what the"
          + " bank must pay in."),
  INSTALMENT_LATE(UNPROCESSABLE, "Alarm: a bank has not paid an instalment of its pay-in on time."),
  INSTALMENTS_MALFORMED(INVALID, "The instalments of a currency, or their times, are invalid."),
  LIMIT_IN_USE(UNPROCESSABLE, "The new short limit is below the bank's current short position."),
  LIMITS_TOO_MANY(UNPROCESSABLE, "Too many limits change in one load of the tables."),
  LOSS_CHANGED(
      UNPROCESSABLE,
      "The loss, or the banks that share it, changed while the request waited for approval."),
  MEMBERS_MISSING(UNPROCESSABLE, "No member is left to share the loss."),
  MESSAGE_REFUSED(UNPROCESSABLE, "Task: the desk has refused a row, a message or a file."),
  NET_DIFFERS(
      UNPROCESSABLE,
      "The counterparty's net advice differs from the net that the desk calculated."),
  NOSTRO_MISSING(
      UNPROCESSABLE,
      "The trade is not settled, because one of its currencies has no nostro account."),
  NOTHING_OPEN(UNPROCESSABLE, "The payable, receivable or entry is already settled."),
  NOTHING_OWED(UNPROCESSABLE, "The bank has no debt to share or to write off."),
  NOT_REQUESTED(
      UNPROCESSABLE, "A payable is in no payment run yet, or its order has changed since its run."),
  ORDER_ENDED(UNPROCESSABLE, "A payable's order has come back, or was withdrawn."),
  ORDER_LAPSED(
      UNPROCESSABLE,
      "An approved step of a default was not carried out, because balances had changed."),
  ORDER_SCHEDULED(UNPROCESSABLE, "The time at which the currency's orders leave has not come."),
  PAYABLE_CHANGED(
      UNPROCESSABLE, "The payable of a requested order has been settled, reduced or voided since."),
  PAYMENTS_STOPPED(UNPROCESSABLE, "An operator has stopped all payments to the counterparty."),
  POSSIBLY_REBOOKED(
      UNPROCESSABLE,
      "A payable waits, because it may repeat our payment for a [changed trade](../fx/desk/changed-trades.md)."),
  PROVIDER_IN_DEFAULT(
      UNPROCESSABLE, "The bank that should provide the cover is in default itself."),
  RATE_JUMPS(UNPROCESSABLE, "A new rate differs sharply from the previous one."),
  RATE_MISSING(UNPROCESSABLE, "The table `rates` has no valid rate for a currency."),
  RATE_UNUSUAL(UNPROCESSABLE, "A rate is far from its expected value, and must be confirmed."),
  RECALL_NEEDED(
      UNPROCESSABLE,
      "Task: an order has left for a gross trade that is cancelled. [Recall it](../fx/desk/changed-trades.md#recall-the-order)."),
  RECALL_OPEN(UNPROCESSABLE, "A payment cannot be set off while its recall is open."),
  RECEIPT_DOES_NOT_FIT(
      UNPROCESSABLE,
      "The entry has another counterparty, currency or direction than the open amount."),
  RECEIPT_OVERDUE(UNPROCESSABLE, "Task and alarm: a receivable is open after its cut-off."),
  RECEIPT_PROPOSED(
      UNPROCESSABLE,
      "Task: an entry may settle a receivable or payable, if two people confirm it."),
  RECEIPT_UNAPPLIED(UNPROCESSABLE, "Task: a counterparty's entry settles nothing by itself."),
  REFERENCE_MALFORMED(UNPROCESSABLE, "A reference has an invalid character or length."),
  REPORT_FAILED(INTERNAL, "Alarm: the report of a value date could not be written."),
  ROW_NEEDED(UNPROCESSABLE, "The new tables lack a member or currency that is still in use."),
  RUN_LAPSED(
      UNPROCESSABLE,
      "A payment run's request was signed too late, or after a newer run was begun."),
  RUN_WAITING(
      UNPROCESSABLE, "Another payment run of the currency and value date waits for approval."),
  SETTLEMENT_DIFFERS(
      UNPROCESSABLE, "Task: a confirmation has other settlement terms than your tables."),
  SHARED_UNSTATED(UNPROCESSABLE, "Task: a stored row of nostros does not state shared."),
  SHORT_POSITION_LIMIT(
      UNPROCESSABLE,
      "The trade waits, because the bank would exceed its short limit in one currency."),
  TABLE_MALFORMED(INVALID, "A table has the wrong shape or number of rows."),
  TABLE_MISSING(INVALID, "The folder lacks a required table."),
  TABLE_TWICE(INVALID, "The folder has two files for the same table."),
  TABLES_CHANGED(CONFLICT, "Other tables were loaded while the command ran."),
  TRADE_NOT_ALLEGED(
      UNPROCESSABLE,
      "The named trade is not an unmatched trade that the counterparty has alleged to this bank."),
  TRADE_NOT_FOUND(NOT_FOUND, "No trade has this id."),
  TRADE_NOT_OURS(
      UNPROCESSABLE,
      "A bank's own desk is no party to the trade, or the step names the counterparty's side."),
  TRADE_ORDERED(
      UNPROCESSABLE,
      "An order for the trade is booked, or the trade has ended, so it cannot settle in another system."),
  TRADE_UNCONFIRMED(UNPROCESSABLE, "The counterparty has not confirmed the trade."),
  TRADES_TOO_MANY(UNPROCESSABLE, "The list of trades would be too long."),
  VALUE_DATE_EMPTY(UNPROCESSABLE, "The value date has no matched trades."),
  VALUE_DATE_IN_FUTURE(UNPROCESSABLE, "The value date has not begun yet."),
  VALUE_DATE_MISSED(UNPROCESSABLE, "Alarm: a value date with matched trades was never opened."),
  VALUE_DATE_NOT_OPEN(UNPROCESSABLE, "The value date is not open."),
  VALUE_OUT_OF_RANGE(UNPROCESSABLE, "The dollar value of a balance is too large to compute.");

  private final ErrorKind kind;
  private final String meaning;

  DeskError(ErrorKind kind, String meaning) {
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
