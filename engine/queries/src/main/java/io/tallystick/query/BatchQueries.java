package io.tallystick.query;

import io.tallystick.batch.BatchHeader;
import io.tallystick.persistence.segment.NumberRange;
import io.tallystick.settlement.Views.BatchRow;
import io.tallystick.settlement.Views.SealedRecord;
import io.tallystick.settlement.Views.TransferRow;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import java.util.stream.LongStream;

/** Queries about sealed batches. */
final class BatchQueries {
  private final ReadDesk desk;
  private final StoredFiles files;
  private final ShownRecords shown;

  BatchQueries(ReadDesk desk, StoredFiles files, ShownRecords shown) {
    this.desk = desk;
    this.files = files;
    this.shown = shown;
  }

  CompletionStage<List<BatchRow>> after(long height, int limit) {
    return desk.local(() -> files.batches().after(height, limit));
  }

  CompletionStage<Optional<BatchRow>> one(long height) {
    return desk.local(() -> files.batches().at(height));
  }

  CompletionStage<Optional<BatchRow>> settled(long height) {
    return height <= files.store().lastHeight()
        ? one(height)
        : desk.pipelines().sealedBarrier().thenCompose(ignored -> one(height));
  }

  CompletionStage<Optional<byte[]>> bytes(long height) {
    return desk.local(() -> files.batches().bytes(height));
  }

  CompletionStage<byte[]> manyBytes(long afterHeight, int limit, int bytesMax) {
    return desk.local(() -> files.batches().manyBytes(afterHeight, limit, bytesMax));
  }

  CompletionStage<List<TransferRow>> records(long height, int limit) {
    return desk.local(() -> steps(height, limit)).thenCompose(shown::whole);
  }

  private List<HistoryWalk.Step> steps(long height, int limit) {
    NumberRange range = files.batches().numbersOf(height);
    return range == null ? List.of() : stepsFrom(range.first(), Math.min(range.count(), limit));
  }

  private List<HistoryWalk.Step> stepsFrom(long first, long count) {
    return LongStream.range(first, first + count)
        .mapToObj(number -> new HistoryWalk.Step(number, files.records().effective(number)))
        .toList();
  }

  CompletionStage<List<SealedRecord>> recordsFrom(long first, int limit) {
    return desk.onReadThread(
            () -> stepsFrom(first, Math.min(limit, files.store().recordCount() - first)))
        .thenCompose(shown::whole)
        .thenCompose(rows -> desk.local(() -> sealed(rows)));
  }

  private List<SealedRecord> sealed(List<TransferRow> rows) {
    if (rows.isEmpty()) {
      return List.of();
    }
    UUID group = BatchHeader.decode(files.store().readHeader(rows.get(0).height()), 0).groupId();
    Map<Long, byte[]> hashes = new HashMap<>();
    return rows.stream()
        .map(
            row ->
                new SealedRecord(
                    row, group, hashes.computeIfAbsent(row.height(), files.store()::readHash)))
        .toList();
  }
}
