package io.tallystick.cards.scheme.error;

import static io.tallystick.base.ErrorKind.CONFLICT;
import static io.tallystick.base.ErrorKind.INVALID;
import static io.tallystick.base.ErrorKind.NOT_FOUND;
import static io.tallystick.base.ErrorKind.TOO_LARGE;
import static io.tallystick.base.ErrorKind.UNAVAILABLE;
import static io.tallystick.base.ErrorKind.UNPROCESSABLE;

import io.tallystick.base.ErrorCode;
import io.tallystick.base.ErrorKind;

/** The reasons for which a clearing file, a record or a dispute is rejected. */
public enum ClearingError implements ErrorCode {
  ACCOUNT_FULL(
      UNPROCESSABLE,
      "A member's account would exceed the ledger's largest total, so the record is not cleared."),
  ACQUIRER_OVER_LIMIT(
      UNPROCESSABLE, "A refund or reversal would take its acquirer beyond its limit `stop_at`."),
  AMOUNT_EXCEEDS_ORIGINAL(
      UNPROCESSABLE,
      "A refund or dispute is for more than what remains of the sale or original credit."),
  AMOUNT_OUT_OF_RANGE(
      UNPROCESSABLE, "A record's amount is 0, or above the largest that a clearing file allows."),
  ARN_CHECK_DIGIT(INVALID, "The last digit of the acquirer reference number (ARN) is wrong."),
  ARN_DAY_MALFORMED(INVALID, "The ARN does not contain a valid day of the year."),
  ARN_DUPLICATE(
      CONFLICT,
      "Another record was already cleared under this ARN, or the original was already reversed."),
  ARN_MALFORMED(INVALID, "The ARN is not 23 digits."),
  ARN_NOT_YOURS(UNPROCESSABLE, "The ARN lacks [the sender's digits](../cards/tables.md#members)."),
  CARD_AMBIGUOUS(
      UNPROCESSABLE, "The six digits of a token fit several BIN ranges. Send the card number."),
  CARD_CHECK_DIGIT(INVALID, "The last digit of the card number is wrong."),
  CARD_MALFORMED(INVALID, "The field is neither a card number nor a token."),
  CARD_NUMBER_REPEATED(
      UNPROCESSABLE, "A field that is stored in the clear contains a card number."),
  CARD_TOO_SHORT(INVALID, "A card number of under 16 digits is in a BIN range of more than 6."),
  CASE_CHANGED_MEANWHILE(
      UNPROCESSABLE, "Another step of the dispute was booked while the command ran."),
  CASE_MALFORMED(INVALID, "The reference of a dispute case has an invalid character or length."),
  CASE_NOT_FOUND(NOT_FOUND, "The sale has no dispute case with this reference."),
  COUNTRY_UNKNOWN(UNPROCESSABLE, "The merchant's country is not a code of ISO 3166."),
  CYCLE_UNKNOWN(UNPROCESSABLE, "The field `cycle` of a presentment is not `first`."),
  DATE_IN_FUTURE(
      UNPROCESSABLE, "The transaction date is after the day on which the file was accepted."),
  DATE_MALFORMED(INVALID, "A date is not in the form YYYY-MM-DD."),
  DATE_TOO_OLD(UNPROCESSABLE, "The transaction is presented too long after its date."),
  DISPUTED(UNPROCESSABLE, "A sale that has a dispute cannot be reversed."),
  ENTRY_UNKNOWN(
      UNPROCESSABLE, "The field `entry`, which says how the card was read, has an unknown value."),
  EVIDENCE_MALFORMED(INVALID, "The field `evidence` of a dispute is not a SHA-256 digest."),
  FEE_RULE_MISSING(UNPROCESSABLE, "No row of the table `interchange` applies to the record."),
  FIELD_COUNT(INVALID, "A record has too many or too few fields."),
  FILE_ALREADY_ACCEPTED(
      CONFLICT, "The member has already sent a file with this sequence number and other content."),
  FILE_BYTE_ORDER_MARK(INVALID, "The clearing file begins with a byte order mark."),
  FILE_COMPRESSED(INVALID, "The clearing file is compressed."),
  FILE_DIGEST_MISMATCH(INVALID, "The digest in the trailer is not that of the clearing file."),
  FILE_EMPTY(INVALID, "The clearing file has no content."),
  FILE_ENCODING(INVALID, "The clearing file is not UTF-8."),
  FILE_FORMAT_UNKNOWN(INVALID, "The file is not a clearing file of the format TCF1."),
  FILE_HEADER_MALFORMED(INVALID, "A field in the header of the clearing file is invalid."),
  FILE_LINE_ENDS(INVALID, "The clearing file has Windows line ends."),
  FILE_LINE_TOO_LONG(INVALID, "A line of the clearing file is too long."),
  FILE_LINE_UNKNOWN(
      INVALID, "A line of the clearing file is not a presentment, a dispute or the trailer."),
  FILE_OF_ANOTHER_MEMBER(
      INVALID,
      "The clearing file was found in the folder of another member than its header names."),
  FILE_RECORDS_TOO_MANY(TOO_LARGE, "The clearing file has too many records."),
  FILE_SEQUENCE_GAP(CONFLICT, "The member's previous clearing file has not arrived."),
  FILE_TRAILER_MALFORMED(INVALID, "A field in the trailer of the clearing file is invalid."),
  FILE_TRAILER_MISSING(INVALID, "The clearing file has no trailer, so it is probably incomplete."),
  FILE_TRAILER_NOT_LAST(INVALID, "The clearing file continues after its trailer."),
  FILE_UNFINISHED(
      UNPROCESSABLE,
      "The member's previous file is not cleared to its end. Wait for that file, submit it again,"
          + " or end it with `cards file abandon`."),
  ISSUER_LEFT(UNPROCESSABLE, "The card's issuer is no longer a member."),
  KIND_NOT_DISPUTABLE(
      UNPROCESSABLE, "The record is a refund that was not reversed, so it cannot be disputed."),
  KIND_UNKNOWN(UNPROCESSABLE, "The field `kind` is not `sale`, `refund` or `cash`."),
  MCC_MALFORMED(INVALID, "The merchant category code is not four digits."),
  MEMBER_FOLDER_UNUSABLE(UNAVAILABLE, "The program cannot use a member's input or output folder."),
  MEMBER_LEFT(CONFLICT, "The member has left the scheme."),
  MORE_MALFORMED(INVALID, "The field `more` of a presentment is neither empty nor `M`."),
  NETWORK_CURRENCY_MISSING(
      INVALID, "A fee is due in a currency that the member `NETWORK` does not clear."),
  NOT_A_PARTY(
      UNPROCESSABLE,
      "The named winner of an arbitration is neither the issuer nor the acquirer of the sale."),
  NOT_IN_ARBITRATION(
      UNPROCESSABLE, "The dispute has not reached arbitration, or is already past it."),
  ON_US(UNPROCESSABLE, "The acquirer is also the issuer, so there is nothing to clear."),
  ORIGINAL_ARN_MALFORMED(INVALID, "The field `original arn` is not a valid ARN."),
  ORIGINAL_DIFFERS(UNPROCESSABLE, "The record contradicts the original that it refers to."),
  ORIGINAL_NOT_FOUND(
      NOT_FOUND, "The sender has no cleared record under the ARN that this record refers to."),
  REASON_UNKNOWN(
      UNPROCESSABLE,
      "The dispute's reason is not in the table `reasons`, or is not that of its case."),
  REFUNDED_BEFORE(CONFLICT, "The sale cannot be reversed, because a part of it has been refunded."),
  REQUEST_WAITING(CONFLICT, "An earlier request on the same subject still waits for approval."),
  REVERSAL_MALFORMED(INVALID, "The field `reversal` of a presentment is neither empty nor `R`."),
  REVERSED_BEFORE(CONFLICT, "The sale has been reversed, so nothing more can refer to it."),
  STAGE_OUT_OF_ORDER(
      UNPROCESSABLE,
      "Another stage or the other party is next in the dispute, or the case has ended."),
  STAGE_UNKNOWN(UNPROCESSABLE, "The field `stage` of a dispute has an unknown value."),
  TEXT_CONTROL_CHARACTER(INVALID, "A text field of a record contains a control character."),
  TEXT_NOT_UTF8(INVALID, "A text field of a record is not UTF-8."),
  TEXT_TOO_LONG(INVALID, "A text field of a record is too long."),
  TOO_LATE(UNPROCESSABLE, "The deadline for this dispute step or reversal has passed."),
  TOO_MANY_CASES(UNPROCESSABLE, "The sale already has the largest number of dispute cases."),
  TRAILER_AMOUNT_MISMATCH(
      INVALID, "The trailer's totals for a currency are not those of the file's records."),
  TRAILER_COUNT_MISMATCH(INVALID, "The trailer's count is not the number of records in the file."),
  TRAILER_HASH_MISMATCH(INVALID, "The trailer's hash is not the sum of the file's ARNs.");

  private final ErrorKind kind;
  private final String meaning;

  ClearingError(ErrorKind kind, String meaning) {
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
