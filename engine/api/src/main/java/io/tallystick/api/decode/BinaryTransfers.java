package io.tallystick.api.decode;

import io.tallystick.api.error.ApiError;
import io.tallystick.base.TallystickException;
import io.tallystick.protocol.Id;
import io.tallystick.protocol.TransferRequest;
import io.tallystick.protocol.error.ProtocolError;
import io.tallystick.settlement.Body;

/** Checks a body of 128-byte transfer requests, which is used without conversion. */
public final class BinaryTransfers {
  /** Maximum length of a body. */
  public static final int BYTES_MAX = Body.ROWS_MAX * Body.RECORD_BYTES;

  private BinaryTransfers() {}

  /**
   * Counts the rows. Refuses what records cannot represent: {@code body_empty}, {@code
   * body_not_whole_records}, {@code amount_too_large} (INVALID). The ledger checks everything else.
   */
  public static int check(byte[] records) {
    if (records.length == 0) {
      throw empty();
    }
    if (records.length % Body.RECORD_BYTES != 0) {
      throw ApiError.BODY_NOT_WHOLE_RECORDS.error(
          "The body's "
              + records.length
              + " bytes are not a multiple of "
              + Body.RECORD_BYTES
              + ".");
    }
    long tooLarge = 0;
    for (int at = 0; at < records.length; at += Body.RECORD_BYTES) {
      // The sign bit of the lower half, and any bit of the upper half.
      long upper = TransferRequest.amountUpper(records, at);
      tooLarge |= TransferRequest.amount(records, at) | upper | -upper;
    }
    if (tooLarge < 0) {
      throw firstTooLarge(records);
    }
    return records.length / Body.RECORD_BYTES;
  }

  /**
   * Moves the rows' own ids into a participant's scope, in place, as decimal numbers. Accounts and
   * pending ids are internal ids and stay unchanged.
   */
  public static void scope(byte[] records, String scope) {
    if (scope.equals(Id.OPERATOR)) {
      return;
    }
    for (int at = 0; at < records.length; at += Body.RECORD_BYTES) {
      Id id =
          new Id(TransferRequest.idHigh(records, at), TransferRequest.idLow(records, at))
              .numberIn(scope);
      TransferRequest.id(records, at, id.high(), id.low());
    }
  }

  private static TallystickException firstTooLarge(byte[] records) {
    int at = 0;
    while (TransferRequest.amount(records, at) >= 0
        && TransferRequest.amountUpper(records, at) == 0) {
      at += Body.RECORD_BYTES;
    }
    long upper = TransferRequest.amountUpper(records, at);
    String low = Long.toUnsignedString(TransferRequest.amount(records, at));
    return ProtocolError.AMOUNT_TOO_LARGE.field(
        "amount",
        upper == 0 ? low : Long.toUnsignedString(upper) + " * 2^64 + " + low,
        at / Body.RECORD_BYTES,
        "at most 9223372036854775807 minor units");
  }

  static TallystickException empty() {
    return ApiError.BODY_EMPTY.error("The body has no rows; send at least one.");
  }

  static TallystickException tooManyRows() {
    return ProtocolError.ROWS_TOO_MANY.error("A body can have at most " + Body.ROWS_MAX + " rows.");
  }
}
