package io.tallystick.query;

import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import io.tallystick.persistence.segment.SealedBatchStore;
import io.tallystick.settlement.Views.TransferRow;
import java.util.List;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Completes stored records for responses, with heights, accounts' names, and annotations. */
final class ShownRecords {
  private static final long OWNERS_WAIT_S = 30;

  private final ReadDesk desk;
  private final AccountPages accounts;
  private final SealedBatchStore store;
  private final AnnotatedRows annotations;

  ShownRecords(ReadDesk desk, AccountPages accounts, SealedBatchStore store) {
    this.desk = desk;
    this.accounts = accounts;
    this.store = store;
    this.annotations = new AnnotatedRows(store);
  }

  /** Complete rows. */
  CompletionStage<List<TransferRow>> whole(List<HistoryWalk.Step> steps) {
    return named(steps).thenCompose(this::annotated);
  }

  /** Adds heights and account names, which come from the ledger. */
  CompletionStage<List<TransferRow>> named(List<HistoryWalk.Step> steps) {
    return desk.pipelines().read(() -> steps.stream().map(this::named).toList());
  }

  private TransferRow named(HistoryWalk.Step step) {
    return accounts.named(step.record(), step.number(), store.heightOfNumber(step.number()));
  }

  /** Adds the parties who may see the records, but no heights. Blocks; for the scan thread. */
  List<TransferRow> owned(List<HistoryWalk.Step> steps) {
    try {
      return desk.pipelines()
          .read(
              () ->
                  steps.stream()
                      .map(step -> accounts.named(step.record(), step.number(), 0))
                      .toList())
          .toCompletableFuture()
          .get(OWNERS_WAIT_S, TimeUnit.SECONDS);
    } catch (ExecutionException failed) {
      throw failed.getCause() instanceof TallystickException known
          ? known
          : new CompletionException(failed.getCause());
    } catch (InterruptedException stopping) {
      Thread.currentThread().interrupt();
      throw ownersUnread(stopping);
    } catch (TimeoutException stuck) {
      throw ownersUnread(stuck);
    }
  }

  private static TallystickException ownersUnread(Exception cause) {
    return TallystickException.of(
        ErrorKind.UNAVAILABLE,
        "read_timed_out",
        "The ledger did not answer the read in time.",
        cause);
  }

  /** Adds names and notes, which are only in the files. */
  CompletionStage<List<TransferRow>> annotated(List<TransferRow> rows) {
    return desk.local(() -> annotations.of(rows));
  }
}
