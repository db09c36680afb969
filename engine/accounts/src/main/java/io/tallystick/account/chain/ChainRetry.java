package io.tallystick.account.chain;

import io.tallystick.account.AccountEngine;
import io.tallystick.protocol.Id;
import io.tallystick.protocol.TransferRequest;
import io.tallystick.protocol.TransferResult;
import io.tallystick.query.TransferRetry;
import io.tallystick.settlement.Body;
import io.tallystick.settlement.Outcome;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;

/**
 * Determines the results of a resubmitted chain, row by row. The ledger itself returns {@code
 * exists} for the first known row and {@code linked_event_failed} for all others, whether or not
 * they are the same.
 */
final class ChainRetry {
  private ChainRetry() {}

  /** Whether this node has applied transfers with all its ids; false if it cannot read that. */
  static CompletionStage<Boolean> isRetry(Body chain, AccountEngine engine) {
    byte[] rows = chain.records();
    List<Id> ids =
        IntStream.range(0, chain.rows())
            .map(row -> row * Body.RECORD_BYTES)
            .mapToObj(
                at -> new Id(TransferRequest.idHigh(rows, at), TransferRequest.idLow(rows, at)))
            .toList();
    return engine.areUsed(ids).exceptionally(unread -> false);
  }

  /** The result of a row on its own; empty if the ledger does not have its id. */
  static CompletionStage<Optional<TransferRetry>> row(Body chain, int row, AccountEngine engine) {
    return TransferRetry.of(chain.records(), row * Body.RECORD_BYTES, engine::transfer);
  }

  /** The results of all rows; those unknown to the ledger failed with the chain. */
  static CompletionStage<Outcome> of(Body chain, AccountEngine engine) {
    List<CompletableFuture<Optional<TransferRetry>>> rows = new ArrayList<>(chain.rows());
    for (int row = 0; row < chain.rows(); row++) {
      rows.add(row(chain, row, engine).toCompletableFuture());
    }
    return CompletableFuture.allOf(rows.toArray(CompletableFuture[]::new))
        .thenApply(
            all -> {
              int[] results =
                  rows.stream()
                      .map(CompletableFuture::join)
                      .map(found -> found.map(TransferRetry::result))
                      .mapToInt(found -> found.orElse(TransferResult.LINKED_EVENT_FAILED).number())
                      .toArray();
              return new Outcome(0, results, new long[results.length], null, null, null);
            });
  }
}
