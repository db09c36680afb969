package io.tallystick.cards.scheme.error;

import static io.tallystick.base.ErrorKind.CONFLICT;
import static io.tallystick.base.ErrorKind.DAMAGED;
import static io.tallystick.base.ErrorKind.INTERNAL;
import static io.tallystick.base.ErrorKind.INVALID;
import static io.tallystick.base.ErrorKind.NOT_FOUND;
import static io.tallystick.base.ErrorKind.UNAVAILABLE;
import static io.tallystick.base.ErrorKind.UNPROCESSABLE;

import io.tallystick.base.ErrorCode;
import io.tallystick.base.ErrorKind;

/** The errors and alarms of cards, tables, authorisations and settlement. */
public enum CardError implements ErrorCode {
  ACCEPTOR_STOPPED(
      UNAVAILABLE,
      "The acceptor was stopping, so it did not send a transfer or finish a read. The"
          + " acquirer gets no response and must send a reversal, since an earlier step may have"
          + " placed a hold."),
  ACCOUNTS_MISSING(
      UNPROCESSABLE, "A member is in the tables, but its accounts have not been opened."),
  AMOUNT_ABOVE_DEBT(UNPROCESSABLE, "The amount is more than the card member owes."),
  ARN_DIGITS_TAKEN(INVALID, "The `arn_digits` of one member overlap with a card range of another."),
  AUTHORISATION_NOT_FOUND(NOT_FOUND, "No authorisation has this network id."),
  CAP_50(UNPROCESSABLE, "A member's exposure has reached 50 % of its limit `stop_at`."),
  CAP_80(UNPROCESSABLE, "A member's exposure has reached 80 % of its limit `stop_at`."),
  CAP_95(
      UNPROCESSABLE,
      "A member's exposure has reached 95 % of its limit `stop_at`. This alarm is urgent."),
  CARD_CURRENCY_DIFFERS(INVALID, "A row gives an existing card another currency."),
  CARD_DEMO_FAILED(UNPROCESSABLE, "The demonstration has approved no purchase."),
  CARD_EXPIRY_DIFFERS(INVALID, "Two rows of a file give one card different expiry dates."),
  CARD_EXPIRY_MISSING(INVALID, "A row for a new card has no expiry date."),

  CARD_KEY_MISSING(INVALID, "The file of token keys lacks the network's key."),
  CARD_KEY_NOT_WRITTEN(INTERNAL, "The file of token keys could not be saved."),
  CARD_KEY_UNREADABLE(INVALID, "The file of token keys cannot be opened with this password."),
  CARD_KEY_UNUSABLE(
      INVALID, "A key in the file of token keys is not suitable for computing tokens."),
  CARD_KEY_WRONG(
      UNPROCESSABLE, "The file of token keys has another network key than the ledger's tokens."),
  CARD_KEYS_MISSING(
      UNPROCESSABLE,
      "The file of token keys is missing, although the ledger already contains tokens."),
  CARD_NOT_FOUND(INVALID, "No card in the ledger has this token."),
  CARD_NUMBERS_BLOCKED(
      UNAVAILABLE,
      "Alarm: the folder for card numbers is slow or blocked, so they wait in memory."),
  CARD_NUMBERS_LOST(
      UNPROCESSABLE,
      "Alarm: owed messages cannot be sent, because the shared folder lacks their card numbers."),
  CARD_NUMBERS_MISSING(
      UNAVAILABLE,
      "An acceptor without a folder for card numbers has a message for a routed range."),
  CARD_NUMBERS_NOT_SHARED(
      UNPROCESSABLE,
      "Alarm: acceptors use different folders for card numbers, or the folder has been replaced."),
  CARD_NUMBERS_UNAVAILABLE(
      UNAVAILABLE,
      "Alarm: the folder for card numbers has vanished. The acceptor is not ready until it is"
          + " back."),
  CARD_PASSWORD_MISSING(UNPROCESSABLE, "The password of the token keys is not set."),
  CARD_ROUTED(INVALID, "A new card is in a range that `bins` marks as routed."),
  CARD_UNKNOWN(INVALID, "The card number is in no range of the table `bins`."),
  COLLATERAL_NEEDED(
      UNPROCESSABLE,
      "The collateral [still secures something](../cards/settlement.md#return-collateral),"
          + " so not all of it can be returned."),
  COLLATERAL_NOT_DRAWN(
      UNPROCESSABLE,
      "The member's collateral must [repay its debt](../cards/settlement.md#end-a-debt)"
          + " before a write-off."),
  CREDIT_NOT_FOUND(
      NOT_FOUND, "The id is not that of a credit which `cards posting check` lists as unbacked."),
  CURRENCY_NOT_CLEARED(INVALID, "The issuer or the acquirer does not clear this currency."),
  EXPIRY_GUESSED(
      UNPROCESSABLE,
      "Alarm: an acquirer has tried several wrong expiry dates for one card, and is locked out of"
          + " that card."),
  FOREIGN_MONEY(
      UNPROCESSABLE,
      "Alarm: a program's account has [an unauthorised"
          + " posting](../operate/security/unauthorised-postings.md)."),
  HOLIDAYS_MISSING(
      INVALID, "A currency in `funding` has neither a shipped calendar nor a row in `holidays`."),
  HOLD_BUSY(UNAVAILABLE, "Other messages kept changing the hold that a message refers to."),
  HOLD_CHANGED(UNPROCESSABLE, "The hold changed while the command ran."),
  HOLD_ENDED(UNPROCESSABLE, "The authorisation no longer holds any money."),
  HOLDS_LIMIT_UNKNOWN(
      UNPROCESSABLE,
      "Alarm: the acceptor does not know the ledger's limit on open holds, so it cannot share it"
          + " among acquirers."),
  HOLDS_SHARE_NEAR(UNPROCESSABLE, "Alarm: an acquirer has used 80 % of its share of open holds."),
  HOLDS_SHARE_REACHED(UNPROCESSABLE, "Alarm: an acquirer has used its whole share of open holds."),
  KEY_REFUSED(UNPROCESSABLE, "The ledger did not register the acceptor's key."),
  LATE_APPROVALS_IGNORED(
      UNPROCESSABLE,
      "Alarm: an issuer sends late approvals faster than the acceptor can record them."),
  MEMBER_HAS_HOLDS(
      UNPROCESSABLE,
      "A member cannot [leave](../cards/clearing.md#remove-a-member) while it has authorisations to present."),
  MEMBER_LOST(
      INVALID,
      "The new table `members` lacks a member, or a currency of one, that has been in use."),
  LIMIT_MISSING(INVALID, "An active member has no `stop_at` in one of its currencies."),
  MEMBER_OVER_LIMIT(UNPROCESSABLE, "The pay-out would take the member beyond its limit `stop_at`."),
  MEMBER_OVERDUE(
      UNPROCESSABLE,
      "The member is late with a pay-in, and [is paid"
          + " nothing](../cards/settlement.md#pay-outs) until it has paid."),
  MEMBER_SUSPENDED(UNPROCESSABLE, "The member is suspended."),
  NETWORK_ID_AMBIGUOUS(UNPROCESSABLE, "Authorisations of several cards have this network id."),
  NOTHING_TO_ADMIT(
      UNPROCESSABLE,
      "The file is unknown or unfinished, or has no sales that two people can admit. If it lists"
          + " sales as `member_suspended` nevertheless, have them sent again, and admit the new"
          + " file."),
  NOTHING_TO_DRAW(UNPROCESSABLE, "The member has no shortfall to cover, or too little collateral."),
  PAY_OUT_WITHHELD(
      UNPROCESSABLE,
      "Alarm: all or a part of an automatic pay-out is [kept"
          + " back](../cards/settlement.md#pay-outs)."),
  RANGE_HAS_CARDS(INVALID, "The table `bins` marks a range as routed that has imported cards."),
  REPRESENTMENT_MISSING(
      INVALID, "The table `reasons` allows a chargeback, but has no row for its representment."),
  RESULT_FILE_MISSING(
      UNPROCESSABLE,
      "The console cannot show why records were rejected, because their result file is not in its"
          + " folder."),
  REVERSAL_AMOUNT_DIFFERS(
      UNPROCESSABLE,
      "Alarm: an ISO 8583 reversal has another amount or currency than its authorisation, so the"
          + " hold stays."),
  ROWS_TOO_MANY(INVALID, "A file of cards has too many rows."),
  TABLE_CHANGED_MEANWHILE(CONFLICT, "Another process loaded the same table at the same time."),
  TABLE_ROWS_OVERLAP(INVALID, "Two rows of a table apply to the same transactions."),
  TABLE_VALUE_MALFORMED(
      INVALID,
      "A cell of a table has an invalid value. The message names its line, its column and the"
          + " rule."),
  WINDOW_CHANGED_MEANWHILE(
      UNPROCESSABLE, "Another process changed the window while the command ran."),
  WINDOW_ENDED(
      UNPROCESSABLE, "The window has already reached a final state, so it cannot be carried."),
  WINDOW_HELD(UNPROCESSABLE, "Alarm: a window cannot settle, because a member has not paid in."),
  WINDOW_NOT_CLOSED(NOT_FOUND, "The window is still open, or does not exist yet."),
  WINDOW_NOT_HELD(UNPROCESSABLE, "The step applies only to a window in the state `HELD`."),
  WINDOW_NOT_NETTED(NOT_FOUND, "The window has no net positions in this currency."),
  WINDOW_NOTE_MALFORMED(
      DAMAGED, "The ledger holds a record of a window whose note this release cannot read."),
  WINDOW_STATE_UNKNOWN(
      DAMAGED, "The ledger holds a state of a window that this release does not know."),
  WINDOW_UNFUNDED(UNPROCESSABLE, "The pay-out would leave the member short in a closed window.");

  private final ErrorKind kind;
  private final String meaning;

  CardError(ErrorKind kind, String meaning) {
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
