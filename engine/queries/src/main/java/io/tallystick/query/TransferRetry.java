package io.tallystick.query;

import io.tallystick.ledger.RecordType;
import io.tallystick.ledger.StoredRecord;
import io.tallystick.ledger.TransferDuplicates;
import io.tallystick.protocol.Id;
import io.tallystick.protocol.TransferFlags;
import io.tallystick.protocol.TransferRequest;
import io.tallystick.protocol.TransferResult;
import io.tallystick.settlement.Outcome;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/**
 * The ledger's result for a retried transfer, derived from its records. Used if resubmitting the
 * transfer is impossible or inconclusive.
 *
 * @param result {@code exists}, one of {@code exists_with_different_*}, or {@code
 *     id_already_failed}
 * @param stored the record with its id
 */
public record TransferRetry(TransferResult result, byte[] stored) {
  private static final int AMOUNT_FOUND =
      TransferFlags.POST_PENDING_TRANSFER
          | TransferFlags.BALANCING_DEBIT
          | TransferFlags.BALANCING_CREDIT;

  private static final int RESOLVES =
      TransferFlags.POST_PENDING_TRANSFER | TransferFlags.VOID_PENDING_TRANSFER;

  /**
   * Amount moved or held, if the transfer exists and the ledger determined the amount; otherwise
   * {@link Outcome#NO_AMOUNT}.
   */
  public long moved() {
    boolean found = (TransferRequest.flags(stored, 0) & AMOUNT_FOUND) != 0;
    return result == TransferResult.EXISTS && found
        ? StoredRecord.actualAmount(stored, 0)
        : Outcome.NO_AMOUNT;
  }

  /**
   * Finds the result for the request at {@code at}; empty if the ledger does not have its id.
   *
   * @param records finds the stored record of a transfer's id
   */
  public static CompletionStage<Optional<TransferRetry>> of(
      byte[] rows, int at, Function<Id, CompletionStage<Optional<byte[]>>> records) {
    return records
        .apply(new Id(TransferRequest.idHigh(rows, at), TransferRequest.idLow(rows, at)))
        .thenCompose(
            found ->
                found
                    .map(stored -> of(rows, at, stored, records).thenApply(Optional::of))
                    .orElseGet(() -> CompletableFuture.completedStage(Optional.empty())));
  }

  private static CompletionStage<TransferRetry> of(
      byte[] rows, int at, byte[] stored, Function<Id, CompletionStage<Optional<byte[]>>> records) {
    if (StoredRecord.type(stored, 0) == RecordType.TRANSFER_REFUSED) {
      return CompletableFuture.completedStage(
          new TransferRetry(TransferResult.ID_ALREADY_FAILED, stored));
    }
    CompletionStage<byte[]> pending =
        (TransferRequest.flags(stored, 0) & RESOLVES) == 0
            ? CompletableFuture.completedStage(null)
            : records
                .apply(
                    new Id(
                        TransferRequest.pendingIdHigh(stored, 0),
                        TransferRequest.pendingIdLow(stored, 0)))
                .thenApply(Optional::orElseThrow);
    return pending.thenApply(
        resolved ->
            new TransferRetry(TransferDuplicates.ofSettled(rows, at, stored, resolved), stored));
  }
}
