package io.tallystick.query;

import io.tallystick.persistence.segment.SealedBatchStore;
import io.tallystick.settlement.Views.TransferRow;
import java.util.List;
import java.util.concurrent.CompletionStage;

/** Completes stored records for responses, with heights, accounts' names, and annotations. */
final class ShownRecords {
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

  /** Adds names and notes, which are only in the files. */
  CompletionStage<List<TransferRow>> annotated(List<TransferRow> rows) {
    return desk.local(() -> annotations.of(rows));
  }
}
