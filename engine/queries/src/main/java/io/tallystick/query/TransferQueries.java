package io.tallystick.query;

import io.tallystick.batch.merkle.MerkleProver;
import io.tallystick.ledger.StoredRecord;
import io.tallystick.persistence.segment.NumberRange;
import io.tallystick.pipeline.commit.SegmentFamilies;
import io.tallystick.pipeline.commit.SegmentSubtrees;
import io.tallystick.protocol.hash.InclusionProof;
import io.tallystick.settlement.AmountRange;
import io.tallystick.settlement.Queries;
import io.tallystick.settlement.RefusalFilter;
import io.tallystick.settlement.TransferFilter;
import io.tallystick.settlement.Views.BatchRow;
import io.tallystick.settlement.Views.Page;
import io.tallystick.settlement.Views.ProofRow;
import io.tallystick.settlement.Views.RefusalPage;
import io.tallystick.settlement.Views.TransferRow;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.stream.LongStream;

/** Queries about transfers: by id, by search, and with proofs. */
final class TransferQueries {
  private final ReadDesk desk;
  private final StoredFiles files;
  private final ShownRecords shown;

  TransferQueries(ReadDesk desk, StoredFiles files, ShownRecords shown) {
    this.desk = desk;
    this.files = files;
    this.shown = shown;
  }

  CompletionStage<Optional<TransferRow>> one(long idHigh, long idLow) {
    return desk.onReadThread(() -> files.transfers().find(idHigh, idLow))
        .thenCompose(this::ofNumber);
  }

  private CompletionStage<Optional<TransferRow>> ofNumber(long number) {
    return number == StoredRecord.NONE
        ? CompletableFuture.completedFuture(Optional.empty())
        : shown
            .whole(List.of(new HistoryWalk.Step(number, files.records().effective(number))))
            .thenApply(rows -> Optional.of(rows.get(0)));
  }

  CompletionStage<Page<TransferRow>> page(TransferFilter filter) {
    if (!filter.amounts().equals(AmountRange.ANY)) {
      return desk.onScanThread(() -> files.transferPages().findByAmount(filter, shown::owned))
          .thenCompose(
              page -> shown.whole(page.rows()).thenApply(rows -> new Page<>(rows, page.cursor())));
    }
    CompletionStage<Page<TransferRow>> found =
        filter.visible() == null ? all(filter) : visible(filter);
    return found.thenCompose(this::annotated);
  }

  private CompletionStage<Page<TransferRow>> all(TransferFilter filter) {
    return desk.onReadThread(() -> files.transferPages().find(filter))
        .thenCompose(
            found ->
                shown
                    .named(found.steps())
                    .thenApply(rows -> new Page<>(rows, TransferPages.cursor(found))));
  }

  private CompletionStage<Page<TransferRow>> visible(TransferFilter filter) {
    TransferFilter parts = filter.part(VisibleTransfers.PART_ROWS);
    return desk.onReadThread(() -> files.transferPages().span(filter))
        .thenCompose(
            span ->
                new VisibleTransfers(
                        filter.visible(), filter.limit(), span, rest -> part(parts, rest))
                    .page());
  }

  private CompletionStage<VisibleTransfers.Part> part(
      TransferFilter filter, TransferPages.Span span) {
    return desk.local(() -> files.transferPages().find(filter, span))
        .thenCompose(
            found ->
                shown
                    .named(found.steps())
                    .thenApply(rows -> new VisibleTransfers.Part(rows, found.next())));
  }

  CompletionStage<RefusalPage> refusals(RefusalFilter filter) {
    return desk.onScanThread(
        () ->
            new RefusalScan(files.stored()::read, shown::wholeNow, RefusalScan.RECORDS_MAX)
                .page(filter, files.transferPages().span(filter.range())));
  }

  CompletionStage<Optional<TransferRow>> resolution(long idHigh, long idLow) {
    return desk.onReadThread(() -> files.transfers().resolution(idHigh, idLow))
        .thenCompose(this::ofNumber);
  }

  CompletionStage<Optional<Page<TransferRow>>> chain(
      long idHigh, long idLow, String cursor, int limit, Predicate<TransferRow> visible) {
    return desk.onReadThread(
            () -> {
              long number = files.transfers().find(idHigh, idLow);
              return number == StoredRecord.NONE
                  ? Optional.<LinkedRecords>empty()
                  : Optional.of(LinkedRecords.around(number, files).from(cursor));
            })
        .thenCompose(
            found ->
                found.isEmpty()
                    ? CompletableFuture.completedFuture(Optional.empty())
                    : linked(found.get(), visible, limit, new ArrayList<>())
                        .thenCompose(rows -> annotated(LinkedRecords.page(rows, cursor, limit)))
                        .thenApply(Optional::of));
  }

  /** Adds the visible rows of a chain, until there are more than the limit. */
  private CompletionStage<List<TransferRow>> linked(
      LinkedRecords chain, Predicate<TransferRow> visible, int limit, List<TransferRow> rows) {
    if (chain.isEmpty() || rows.size() > limit) {
      return CompletableFuture.completedStage(rows);
    }
    return desk.local(() -> chain.head(VisibleTransfers.PART_ROWS, files.records()))
        .thenCompose(shown::named)
        .thenCompose(
            part -> {
              part.stream().filter(visible).forEach(rows::add);
              return linked(chain.after(part.size()), visible, limit, rows);
            });
  }

  private CompletionStage<Page<TransferRow>> annotated(Page<TransferRow> page) {
    return shown.annotated(page.rows()).thenApply(rows -> new Page<>(rows, page.cursor()));
  }

  CompletionStage<Optional<ProofRow>> proof(long idHigh, long idLow, long treeSize) {
    return proof(() -> files.transfers().find(idHigh, idLow), treeSize);
  }

  CompletionStage<Optional<ProofRow>> resolutionProof(long idHigh, long idLow, long treeSize) {
    return proof(() -> files.transfers().resolution(idHigh, idLow), treeSize);
  }

  private CompletionStage<Optional<ProofRow>> proof(LongSupplier find, long treeSize) {
    return desk.onReadThread(
        () -> {
          long number = find.getAsLong();
          return number == StoredRecord.NONE ? Optional.empty() : prove(number, treeSize);
        });
  }

  /** Proves the record of any event, which its timestamp names. */
  CompletionStage<Optional<ProofRow>> proofOfEvent(long timestamp, long treeSize) {
    return desk.onReadThread(
        () -> {
          NumberRange range = files.batches().numbersOf(files.batches().heightOfTime(timestamp));
          return range == null
              ? Optional.empty()
              : LongStream.range(range.first(), range.first() + range.count())
                  .filter(
                      number -> StoredRecord.timestamp(files.records().raw(number), 0) == timestamp)
                  .boxed()
                  .findFirst()
                  .flatMap(number -> prove(number, treeSize));
        });
  }

  /** Empty if no batch ends at that size, or the record is newer. */
  private Optional<ProofRow> prove(long number, long askedSize) {
    long records = files.store().recordCount();
    if (askedSize > records) {
      return Optional.empty();
    }
    long height =
        askedSize == Queries.NEWEST_TREE
            ? files.store().lastHeight()
            : files.store().heightOfNumber(askedSize - 1);
    BatchRow batch = files.batches().at(height).orElseThrow();
    long treeSize = batch.firstNumber() + batch.count();
    boolean isOfBatch = askedSize == Queries.NEWEST_TREE || askedSize == treeSize;
    return isOfBatch && number < treeSize ? Optional.of(prove(number, batch)) : Optional.empty();
  }

  private ProofRow prove(long number, BatchRow batch) {
    long treeSize = batch.firstNumber() + batch.count();
    MerkleProver prover =
        new MerkleProver(
            new SegmentSubtrees(files.store().extra(SegmentFamilies.ROOTS)), files.stored()::read);
    InclusionProof proof = prover.inclusion(number, treeSize);
    return new ProofRow(
        files.records().raw(number),
        number,
        treeSize,
        proof.path().stream().map(hash -> hash.toBytes()).toList(),
        batch);
  }
}
