package io.tallystick.api.endpoint.transfer;

import io.tallystick.api.error.ApiError;
import io.tallystick.base.TallystickException;
import io.tallystick.ledger.RecordType;
import io.tallystick.ledger.StoredRecord;
import io.tallystick.protocol.Id;
import io.tallystick.protocol.ReversalId;
import io.tallystick.protocol.TransferFlags;
import io.tallystick.protocol.TransferRequest;

/**
 * The opposite of a settled transfer. It is derived from the original and the number of the
 * attempt, so all callers produce the same one.
 *
 * @param original internal id of the reversed transfer
 * @param record its stored record, including inherited fields
 * @param attempt from 1
 */
record Reversal(Id original, byte[] record, int attempt) {
  /**
   * The first attempt.
   *
   * @throws TallystickException {@code reversal_not_possible} (UNPROCESSABLE) if the original moved
   *     nothing
   */
  static Reversal first(Id original, byte[] record) {
    int flags = TransferRequest.flags(record, 0);
    if (StoredRecord.type(record, 0) != RecordType.TRANSFER_CREATED) {
      throw notPossible(original, "it was refused, and moved nothing");
    }
    if ((flags & TransferFlags.PENDING) != 0) {
      throw notPossible(original, "it only holds money: void it, or reverse its post");
    }
    if ((flags & TransferFlags.VOID_PENDING_TRANSFER) != 0) {
      throw notPossible(original, "a void moves nothing");
    }
    return new Reversal(original, record, 1);
  }

  private static TallystickException notPossible(Id original, String rule) {
    return ApiError.REVERSAL_NOT_POSSIBLE.field("id", original.toText(), rule);
  }

  /** Whether a stored record moved money, so that it can have a reversal. */
  static boolean isPossible(byte[] record) {
    int movesNothing = TransferFlags.PENDING | TransferFlags.VOID_PENDING_TRANSFER;
    return StoredRecord.type(record, 0) == RecordType.TRANSFER_CREATED
        && (TransferRequest.flags(record, 0) & movesNothing) == 0;
  }

  Reversal at(int otherAttempt) {
    return new Reversal(original, record, otherAttempt);
  }

  Id id() {
    return ReversalId.of(original, attempt);
  }

  /**
   * The request: accounts swapped, the amount moved, and the original's id in user_data_128.
   *
   * @param inherits whether it has the original's user_data_64 and user_data_32; reversals by
   *     releases up to 0.5.0 have neither
   */
  byte[] request(boolean inherits) {
    byte[] request = new byte[TransferRequest.BYTES];
    Id id = id();
    TransferRequest.id(request, 0, id.high(), id.low());
    TransferRequest.debitAccountId(
        request,
        0,
        TransferRequest.creditAccountIdHigh(record, 0),
        TransferRequest.creditAccountIdLow(record, 0));
    TransferRequest.creditAccountId(
        request,
        0,
        TransferRequest.debitAccountIdHigh(record, 0),
        TransferRequest.debitAccountIdLow(record, 0));
    TransferRequest.amount(request, 0, StoredRecord.actualAmount(record, 0));
    TransferRequest.userData128(request, 0, original.high(), original.low());
    TransferRequest.ledger(request, 0, TransferRequest.ledger(record, 0));
    TransferRequest.code(request, 0, TransferRequest.code(record, 0));
    if (inherits) {
      TransferRequest.userData64(request, 0, TransferRequest.userData64(record, 0));
      TransferRequest.userData32(request, 0, TransferRequest.userData32(record, 0));
    }
    return request;
  }
}
