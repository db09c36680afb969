package io.tallystick.fx.trades.error;

import static io.tallystick.base.ErrorKind.CONFLICT;
import static io.tallystick.base.ErrorKind.INVALID;
import static io.tallystick.base.ErrorKind.NOT_FOUND;
import static io.tallystick.base.ErrorKind.UNAVAILABLE;
import static io.tallystick.base.ErrorKind.UNPROCESSABLE;

import io.tallystick.base.ErrorCode;
import io.tallystick.base.ErrorKind;

/** The reasons for which a trade, a FIX report or a confirmation is rejected. */
public enum TradeError implements ErrorCode {
  ADMISSION_CLOSED(
      UNPROCESSABLE,
      "No recovery is under way, so [late trades](../fx/club/recovery.md#a-club-after-a-recovery) cannot be"
          + " admitted."),
  ADMISSION_PENDING(
      UNPROCESSABLE, "A value date cannot close while its resent trades await admission."),
  AFTER_CUT_OFF(UNPROCESSABLE, "The trade arrived after the cut-off for its value date."),
  AMBIGUOUS_MATCH(
      UNPROCESSABLE,
      "Several trades of the counterparty match this trade equally, so none is chosen."),
  CANCELLATION_DIFFERS(
      CONFLICT,
      "A cancellation states other currencies or amounts than the trade that it names, or a bust"
          + " states other terms."),
  COUNTERPARTY_CHANGED(
      UNPROCESSABLE, "An amendment at a bank's own desk names another counterparty."),
  COUNTERPARTY_IS_PARTY(UNPROCESSABLE, "A trade names the same bank on both sides."),
  CURRENCY_PAIR_MALFORMED(INVALID, "The currency pair is not two different currencies."),
  DUPLICATE_DIFFERS(CONFLICT, "A report repeats a trade that the desk has, but with other terms."),
  FIX_SESSION_DOWN(
      UNAVAILABLE,
      "Alarm: a FIX session that connects out has not been logged on for a minute of its hours."),
  FIX_SESSION_GAP(
      UNAVAILABLE,
      "Alarm: a FIX session may have missed fills, and the venue's trades have not been compared."),
  FIX_SESSION_STOPPED(
      UNAVAILABLE,
      "Alarm: a FIX session that connects out waits for an operator to set its sequence numbers."),
  FIX_SESSION_STUCK(
      UNAVAILABLE,
      "Alarm: a FIX session has not got past a message for a minute, so later reports wait."),
  FIX_SESSION_UNSUBSCRIBED(
      UNAVAILABLE,
      "Alarm: a venue has refused or not answered the desk's subscription, so no trades arrive."),
  FIXING_NOT_FOUND(
      NOT_FOUND,
      "No net, payable or receivable has this name, or its trades have left the desk's memory."),
  LEDGER_UNKNOWN(UNPROCESSABLE, "The currency is not one of the program's currencies."),
  LEGS_UNSUPPORTED(
      INVALID, "A FIX report has several legs. Report each leg of a swap as a trade of its own."),
  MESSAGE_NOT_LIVE(INVALID, "The message is marked as a test."),
  MESSAGE_REJECTED(
      INVALID, "The MT300 comes with SWIFT's negative acknowledgement, so it was never delivered."),
  NON_DELIVERABLE(
      UNPROCESSABLE,
      "The MT300 confirms a non-deliverable trade, but the desk would exchange both amounts."),
  OPEN_TRADES_LIMIT(
      UNPROCESSABLE,
      "The bank has used its share of [the limit on open"
          + " trades](../fx/trades.md#the-limit-on-open-trades)."),
  PARTY_DIFFERS(INVALID, "A trade names another bank as its party than the one that sent it."),
  PRICE_UNSUPPORTED(INVALID, "The price in a FIX report is not the trade's full exchange rate."),
  PRODUCT_UNSUPPORTED(INVALID, "The trade is not a spot or forward that is delivered in full."),
  QUANTITY_UNSUPPORTED(INVALID, "The quantity in a FIX report is not the amount that settles."),
  RATE_AMOUNT_MISMATCH(INVALID, "The two amounts of a trade do not agree with its rate."),
  RATE_IMPLAUSIBLE(
      UNPROCESSABLE, "The trade's rate is far from the desk's rate; it may be inverted."),
  REFERENCE_AMBIGUOUS(CONFLICT, "The reference does not identify one venue's trade."),
  REFERENCE_OUTDATED(
      UNPROCESSABLE,
      "The reference names a version of the trade that was replaced too many times since."),
  REFERENCE_TOO_LONG(UNPROCESSABLE, "The references of a trade are too long to be stored."),
  REFERENCES_LIMIT(
      UNPROCESSABLE,
      "The bank has sent too many messages that add a reference but state no new terms: see [the"
          + " limit on open trades](../fx/trades.md#the-limit-on-open-trades)."),
  REFUSAL_NOT_FOUND(
      NOT_FOUND, "No open task of a refused drop copy has this id. It may have ended already."),
  REPEAT_AMBIGUOUS(
      CONFLICT,
      "The message could be a copy or something new, and the desk does not guess. Examples are an"
          + " equal ExecID or TradeID, a block beside its allocations, and a return to earlier"
          + " terms: see [references and repeats](../fx/fix.md#references-and-repeats)."),
  REQUEST_UNSUPPORTED(
      INVALID,
      "A FIX request for trades asks for updates (263), or for an unknown selection (569)."),
  SETTLED_ELSEWHERE(
      INVALID,
      "The trade is also settled elsewhere, for example through CLS, so it would settle twice."),
  SPLIT_SETTLEMENT(
      UNPROCESSABLE,
      "The MT300 asks for an amount to be paid in parts, but the desk settles each amount in one"
          + " payment."),
  STATUS_UNSUPPORTED(
      INVALID,
      "A FIX report is an advisory, an error or a restatement, and not a trade to settle."),
  STOPPING(UNAVAILABLE, "The FX service is shutting down, and refuses new requests."),
  TENOR_DIFFERS(INVALID, "A trade has both a tenor and a value date, and they disagree."),
  TENOR_UNKNOWN(INVALID, "The tenor is not one that the desk knows."),
  TRADE_CHANGED(CONFLICT, "Another process changed the trade while the command ran."),
  TRADE_ENDED(CONFLICT, "The trade has reached a final state, and cannot be changed."),
  TRADE_ID_CONFLICT(CONFLICT, "The bank has already used this id for a different trade."),
  TRADE_ID_MALFORMED(INVALID, "The name of a trade is not in the form `BANK/ID`."),
  TRADE_NOTE_MALFORMED(INVALID, "The ledger holds a trade whose note this release cannot read."),
  TRADES_DIFFER(
      UNPROCESSABLE,
      "Two trades cannot be matched, because their terms differ or one of them is no longer"
          + " unmatched."),
  UTI_DIFFERS(
      CONFLICT, "An amendment has another unique transaction identifier (UTI) than its trade."),
  UTI_USED(CONFLICT, "Another trade already has this UTI."),
  VALUE_DATE_CLOSED(UNPROCESSABLE, "The value date has been closed."),
  VALUE_DATE_NOT_GOOD(
      UNPROCESSABLE, "The value date is a weekend or holiday for one of the currencies."),
  VALUE_DATE_TOO_EARLY(UNPROCESSABLE, "The value date is before the trade date."),
  VALUE_DATE_TOO_LATE(UNPROCESSABLE, "The value date is too far after the trade date.");

  private final ErrorKind kind;
  private final String meaning;

  TradeError(ErrorKind kind, String meaning) {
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
