package io.tallystick.api.endpoint.transfer;

import io.tallystick.api.decode.ReversalOrder;
import io.tallystick.api.decode.ReversalOrder.Part;
import io.tallystick.api.endpoint.ReadContext;
import io.tallystick.api.endpoint.Visibility;
import io.tallystick.api.error.ApiError;
import io.tallystick.api.http.ApiRequest;
import io.tallystick.base.Checks;
import io.tallystick.base.TallystickException;
import io.tallystick.ledger.RecordType;
import io.tallystick.ledger.StoredRecord;
import io.tallystick.participant.Submitter;
import io.tallystick.protocol.Id;
import io.tallystick.protocol.ReversalId;
import io.tallystick.protocol.TransferFlags;
import io.tallystick.protocol.TransferRequest;
import io.tallystick.settlement.Body;
import io.tallystick.settlement.BodyKind;
import io.tallystick.settlement.Queries;
import io.tallystick.settlement.Views.TransferRow;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/**
 * A settled transfer with its reversals so far, and the rows that reverse more of it. They follow
 * from the original and its history, so all nodes produce the same ones.
 *
 * @param original its stored record, including inherited fields
 */
record Reversible(TransferRow original, ReversalHistory history, Submitter sender) {
  /**
   * Reads the transfer in a request's path.
   *
   * @return fails with {@code transfer_not_found}, or {@code reversal_not_possible} if the transfer
   *     moved nothing
   */
  static CompletionStage<Reversible> read(ReadContext reads, ApiRequest request) {
    Queries queries = reads.queries();
    Submitter sender = request.submitter();
    Id id = ReadContext.pathId(request);
    CompletionStage<Reversible> read =
        queries
            .transfer(id.high(), id.low())
            .thenApply(new Visibility(sender)::transfer)
            .thenApply(found -> ReadContext.orNotFound(found, ApiError.TRANSFER_NOT_FOUND, request))
            .thenCompose(
                original -> {
                  String obstacle = obstacle(original.record());
                  if (obstacle != null) {
                    throw ApiError.REVERSAL_NOT_POSSIBLE.field("id", id.toText(), obstacle);
                  }
                  return ReversalHistory.of(queries, id)
                      .thenApply(history -> new Reversible(original, history, sender));
                });
    return reads.within(request, read);
  }

  /** Whether a stored record moved money, so that it can have reversals. */
  static boolean isPossible(byte[] record) {
    return obstacle(record) == null;
  }

  private static String obstacle(byte[] record) {
    int flags = TransferRequest.flags(record, 0);
    if (StoredRecord.type(record, 0) != RecordType.TRANSFER_CREATED) {
      return "it was refused, and moved nothing";
    }
    if ((flags & TransferFlags.PENDING) != 0) {
      return "it only holds money: void it, or reverse its post";
    }
    return (flags & TransferFlags.VOID_PENDING_TRANSFER) == 0 ? null : "a void moves nothing";
  }

  /** Whether the sender can debit the payee. To others, attempts would reveal a lack of funds. */
  boolean isSendersToReverse() {
    return sender.isOperator() || sender.owner() == original.creditOwner();
  }

  /** The amount that the partial reversals leave, in minor units. */
  long rest() {
    return StoredRecord.actualAmount(original.record(), 0) - history.partsAmount();
  }

  /** The refusal of a reversal of the rest, if partial ones have returned everything. */
  Optional<TallystickException> refusalOfRest() {
    return rest() > 0 || history.parts().isEmpty()
        ? Optional.empty()
        : Optional.of(
            ApiError.REVERSAL_EXCEEDS_REST.field(
                "id",
                history.original().toText(),
                "partial reversals have already returned the whole amount"));
  }

  /** The refusal of a part that has not settled. It is permanent, since the rest never grows. */
  Optional<TallystickException> refusalOf(Part part) {
    long left = history.hasRest() ? 0 : rest();
    String amount = Long.toString(part.amount());
    if (part.amount() > left) {
      return Optional.of(
          ApiError.REVERSAL_EXCEEDS_REST.field(
              ReversalOrder.AMOUNT, amount, "only " + left + " minor units are left to reverse"));
    }
    if (part.amount() < left && history.parts().size() + 1 >= ReversalHistory.REVERSALS_MAX) {
      return Optional.of(
          ApiError.REVERSALS_TOO_MANY.field(
              ReversalOrder.AMOUNT,
              amount,
              "a transfer has at most %d reversals, so this one must return all %d minor units that are left"
                  .formatted(ReversalHistory.REVERSALS_MAX, left)));
    }
    return Optional.empty();
  }

  /**
   * The reversal of the rest.
   *
   * @param inherits whether it has the original's user_data_64 and user_data_32; reversals by
   *     releases up to 0.5.0 have neither
   */
  Body restAt(int attempt, boolean inherits) {
    Checks.that(attempt <= history.attempt(), "no derived id is skipped");
    Id id = ReversalId.of(history.original(), attempt);
    return body(opposite(id, rest(), history.original(), inherits), List.of());
  }

  /**
   * A part, and its marker under the next derived id. The part comes first, so a refusal uses up
   * the caller's id, and no copy of the request can settle with a later marker.
   */
  Body chain(Part part) {
    byte[] rows = Arrays.copyOf(row(part), 2 * Body.RECORD_BYTES);
    byte[] marker = opposite(history.nextId(), 0, part.id(), /* inherits= */ false);
    System.arraycopy(marker, 0, rows, Body.RECORD_BYTES, Body.RECORD_BYTES);
    return body(rows, Arrays.asList(name(part), null));
  }

  /** The first row of {@link #chain}, to ask about the caller's id alone. */
  Body withoutMarker(Part part) {
    return body(row(part), List.of());
  }

  private byte[] row(Part part) {
    byte[] row = opposite(part.id(), part.amount(), history.original(), /* inherits= */ true);
    TransferRequest.flags(row, 0, TransferFlags.LINKED);
    return row;
  }

  private static String name(Part part) {
    return Id.nameBytes(part.written()) > Id.NAME_CHARS_MAX ? null : Id.composed(part.written());
  }

  private Body body(byte[] rows, List<String> names) {
    int count = rows.length / Body.RECORD_BYTES;
    return new Body(BodyKind.TRANSFERS, count, rows, names, false, List.of(), sender);
  }

  /** A request with the original's accounts swapped, and {@code reference} as user_data_128. */
  private byte[] opposite(Id id, long amount, Id reference, boolean inherits) {
    byte[] record = original.record();
    byte[] request = new byte[TransferRequest.BYTES];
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
    TransferRequest.amount(request, 0, amount);
    TransferRequest.userData128(request, 0, reference.high(), reference.low());
    TransferRequest.ledger(request, 0, TransferRequest.ledger(record, 0));
    TransferRequest.code(request, 0, TransferRequest.code(record, 0));
    if (inherits) {
      TransferRequest.userData64(request, 0, TransferRequest.userData64(record, 0));
      TransferRequest.userData32(request, 0, TransferRequest.userData32(record, 0));
    }
    return request;
  }
}
