package io.tallystick.query;

import io.tallystick.ledger.HoldFilter;
import io.tallystick.ledger.HoldScan;
import io.tallystick.ledger.LedgerReads;
import io.tallystick.settlement.Views.Page;
import io.tallystick.settlement.Views.TransferRow;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Lists open holds. A cursor is the record number below which the next page starts. */
final class HoldQueries {
  /** Holds checked between two batches: about two milliseconds. */
  private static final int SLOTS_PER_SLICE = 1 << 17;

  private static final char CURSOR = 'e';

  private final ReadDesk desk;
  private final LedgerReads ledger;
  private final SettledRecords records;
  private final ShownRecords shown;

  HoldQueries(ReadDesk desk, LedgerReads ledger, SettledRecords records, ShownRecords shown) {
    this.desk = desk;
    this.ledger = ledger;
    this.records = records;
    this.shown = shown;
  }

  CompletionStage<Page<TransferRow>> open(HoldFilter filter) {
    long below =
        filter.cursor() == null
            ? Long.MAX_VALUE
            : Cursors.position(CURSOR, filter.cursor(), Long.MAX_VALUE);
    // One more than requested, to decide whether the page has a cursor.
    return desk.onApplyThread(() -> ledger.holds(filter, below, filter.limit() + 1))
        .thenCompose(this::complete)
        .thenCompose(numbers -> page(numbers, filter.limit()));
  }

  private CompletionStage<List<Long>> complete(HoldScan scan) {
    return desk.pipelines()
        .read(() -> scan.advance(SLOTS_PER_SLICE))
        .thenCompose(
            done -> done ? CompletableFuture.completedStage(scan.numbers()) : resume(scan));
  }

  /**
   * From a read thread, since the apply thread would serve the next slice before the next batch.
   */
  private CompletionStage<List<Long>> resume(HoldScan scan) {
    return desk.local(() -> scan).thenCompose(this::complete);
  }

  private CompletionStage<Page<TransferRow>> page(List<Long> numbers, int limit) {
    String cursor = numbers.size() > limit ? Cursors.of(CURSOR, numbers.get(limit - 1)) : null;
    return desk.pipelines()
        .sealedThroughApplied()
        .thenCompose(
            reached -> desk.local(() -> numbers.stream().limit(limit).map(this::hold).toList()))
        .thenCompose(shown::whole)
        .thenApply(rows -> new Page<>(rows, cursor));
  }

  private HistoryWalk.Step hold(long number) {
    return new HistoryWalk.Step(number, records.raw(number));
  }
}
