package io.tallystick.api.endpoint.batch;

import io.tallystick.api.error.ApiError;
import io.tallystick.base.ErrorCode;
import io.tallystick.base.TallystickException;
import io.tallystick.cluster.error.ClusterError;
import io.tallystick.settlement.Queries;
import io.tallystick.settlement.Views.BatchRow;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Checks that a reader who resumes after a batch has seen this ledger's history. A ledger restored
 * from an older copy has different batches at the same heights.
 */
final class SeenHistory {
  private static final String NEXT =
      " Read again from a height at which your hash matches this ledger's, or from 0.";

  private final Queries queries;

  SeenHistory(Queries queries) {
    this.queries = queries;
  }

  /**
   * The height after which to continue.
   *
   * @return fails with CONFLICT: {@code height_not_settled} if no such batch has settled, {@code
   *     history_differs} if another one has
   * @param field the parameter or header that contains it
   */
  CompletionStage<Long> heightAfter(EventId seen, String field) {
    if (seen.height() == 0) {
      return CompletableFuture.completedStage(0L);
    }
    return queries
        .settledBatch(seen.height())
        .thenApply(
            found -> {
              BatchRow here = found.orElseThrow(() -> notSettled(seen, field));
              if (!seen.fits(here)) {
                throw differs(seen, here, field);
              }
              return here.height();
            });
  }

  private TallystickException notSettled(EventId seen, String field) {
    return conflict(
        ApiError.HEIGHT_NOT_SETTLED,
        seen,
        field,
        "Batch "
            + seen.height()
            + " has not settled; the newest is "
            + queries.status().sealedHeight()
            + ". If you have seen it, this ledger was restored from an older copy."
            + NEXT);
  }

  private static TallystickException differs(EventId seen, BatchRow here, String field) {
    return conflict(
        ClusterError.HISTORY_DIFFERS,
        seen,
        field,
        "A different batch has settled at height "
            + seen.height()
            + " ("
            + EventId.of(here)
            + "): this ledger was restored from an older copy."
            + NEXT);
  }

  private static TallystickException conflict(
      ErrorCode code, EventId seen, String field, String message) {
    return code.field(field, seen.toString(), message);
  }
}
