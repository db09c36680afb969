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
  private final SettledRecords records;
  private final AnnotatedRows annotations;

  /**
   * A record with what the files add to it, so that the apply thread reads no file.
   *
   * @param terms see {@link SettledRecords#terms}
   */
  private record Placed(HistoryWalk.Step step, byte[] terms, long height) {}

  ShownRecords(ReadDesk desk, AccountPages accounts, StoredFiles files) {
    this.desk = desk;
    this.accounts = accounts;
    this.store = files.store();
    this.records = files.records();
    this.annotations = new AnnotatedRows(store);
  }

  /** Complete rows. */
  CompletionStage<List<TransferRow>> whole(List<HistoryWalk.Step> steps) {
    return named(steps).thenCompose(this::annotated);
  }

  /** Adds heights and account names, which come from the ledger. */
  CompletionStage<List<TransferRow>> named(List<HistoryWalk.Step> steps) {
    return desk.local(() -> place(steps))
        .thenCompose(rows -> desk.pipelines().read(() -> rows.stream().map(this::named).toList()));
  }

  private List<Placed> place(List<HistoryWalk.Step> steps) {
    return steps.stream().map(step -> place(step, store.heightOfNumber(step.number()))).toList();
  }

  private Placed place(HistoryWalk.Step step, long height) {
    return new Placed(step, records.terms(step.record()), height);
  }

  private TransferRow named(Placed row) {
    return accounts.named(row.step().record(), row.terms(), row.step().number(), row.height());
  }

  /** Adds the parties who may see the records, but no heights. Blocks; for the scan thread. */
  List<TransferRow> owned(List<HistoryWalk.Step> steps) {
    return desk.inSlices(steps.stream().map(step -> place(step, 0)).toList(), this::named);
  }

  /** Complete rows. Blocks; for the scan thread. */
  List<TransferRow> wholeNow(List<HistoryWalk.Step> steps) {
    return annotations.of(desk.inSlices(place(steps), this::named));
  }

  /** Adds names and notes, which are only in the files. */
  CompletionStage<List<TransferRow>> annotated(List<TransferRow> rows) {
    return desk.local(() -> annotations.of(rows));
  }
}
