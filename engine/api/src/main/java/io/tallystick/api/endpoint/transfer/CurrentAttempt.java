package io.tallystick.api.endpoint.transfer;

import io.tallystick.api.endpoint.AsyncLoop;
import io.tallystick.ledger.RecordType;
import io.tallystick.ledger.StoredRecord;
import io.tallystick.protocol.Id;
import io.tallystick.protocol.ReversalId;
import io.tallystick.settlement.Queries;
import io.tallystick.settlement.Views.TransferRow;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;

/**
 * The first attempt to reverse a transfer that no refusal has used up. Only this one can settle, so
 * a transfer is reversed at most once.
 *
 * @param number from 1
 * @param settled empty if the transfer has not been reversed
 */
record CurrentAttempt(int number, Optional<TransferRow> settled) {
  /** Most attempts in one read. A payee can use up any number of them. */
  private static final int READ_MAX = 4_096;

  static CompletionStage<CurrentAttempt> of(Queries queries, Id original) {
    return from(queries, original, 1);
  }

  /** The same for many transfers, in their order, with one read for all first attempts. */
  static CompletionStage<List<CurrentAttempt>> ofAll(Queries queries, List<Id> originals) {
    return RowStates.records(queries, originals.stream().map(id -> ReversalId.of(id, 1)).toList())
        .thenCompose(
            firsts -> {
              CompletionStage<?> previous = CompletableFuture.completedStage(null);
              List<CompletionStage<CurrentAttempt>> all = new ArrayList<>();
              for (int i = 0; i < firsts.size(); i++) {
                Id original = originals.get(i);
                if (isRefused(firsts.get(i))) {
                  // One search at a time, since the queue of reads is shared with other callers.
                  all.add(previous.thenCompose(done -> from(queries, original, 2)));
                  previous = all.get(i);
                } else {
                  all.add(CompletableFuture.completedStage(new CurrentAttempt(1, firsts.get(i))));
                }
              }
              return AsyncLoop.ask(all.size(), all::get);
            });
  }

  private static CompletionStage<CurrentAttempt> from(Queries queries, Id original, int first) {
    List<Id> ids =
        IntStream.range(first, first + Math.min(first, READ_MAX))
            .mapToObj(attempt -> ReversalId.of(original, attempt))
            .toList();
    return RowStates.records(queries, ids)
        .thenCompose(
            found -> {
              int usedUp = (int) found.stream().takeWhile(CurrentAttempt::isRefused).count();
              return usedUp == found.size()
                  ? from(queries, original, first + usedUp)
                  : CompletableFuture.completedStage(
                      new CurrentAttempt(first + usedUp, found.get(usedUp)));
            });
  }

  private static boolean isRefused(Optional<TransferRow> found) {
    return found.isPresent()
        && StoredRecord.type(found.get().record(), 0) == RecordType.TRANSFER_REFUSED;
  }
}
