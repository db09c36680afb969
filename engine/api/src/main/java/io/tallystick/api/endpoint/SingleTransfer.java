package io.tallystick.api.endpoint;

import io.tallystick.ledger.RecordType;
import io.tallystick.ledger.StoredRecord;
import io.tallystick.protocol.TransferFlags;
import io.tallystick.protocol.TransferRequest;
import io.tallystick.settlement.PendingState;
import io.tallystick.settlement.Queries;
import io.tallystick.settlement.Views.TransferRow;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * A transfer with the state of its hold. Lists omit this state, which requires an additional index
 * lookup per transfer.
 *
 * @param pending null unless it is a created pending transfer
 * @param resolution the record that posted, voided or expired it; null for none
 */
record SingleTransfer(TransferRow row, PendingState pending, TransferRow resolution) {
  static CompletionStage<Optional<SingleTransfer>> of(
      Queries queries, Optional<TransferRow> found) {
    if (found.isEmpty() || !isPending(found.get().record())) {
      return CompletableFuture.completedStage(
          found.map(row -> new SingleTransfer(row, null, null)));
    }
    TransferRow row = found.get();
    return queries
        .resolution(TransferRequest.idHigh(row.record(), 0), TransferRequest.idLow(row.record(), 0))
        .thenApply(resolution -> Optional.of(of(row, resolution.orElse(null))));
  }

  private static SingleTransfer of(TransferRow row, TransferRow resolution) {
    PendingState state =
        resolution == null ? PendingState.OPEN : PendingState.resolvedBy(resolution.record());
    return new SingleTransfer(row, state, resolution);
  }

  private static boolean isPending(byte[] record) {
    return StoredRecord.type(record, 0) == RecordType.TRANSFER_CREATED
        && (TransferRequest.flags(record, 0) & TransferFlags.PENDING) != 0;
  }
}
