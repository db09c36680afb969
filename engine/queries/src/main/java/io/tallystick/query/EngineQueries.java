package io.tallystick.query;

import io.tallystick.ledger.HoldFilter;
import io.tallystick.ledger.LedgerReads;
import io.tallystick.participant.MemberDirectory;
import io.tallystick.persistence.index.IdIndex;
import io.tallystick.persistence.segment.SealedBatchStore;
import io.tallystick.pipeline.Pipelines;
import io.tallystick.pipeline.ingress.LedgerGauge;
import io.tallystick.protocol.Id;
import io.tallystick.settlement.AccountFilter;
import io.tallystick.settlement.Consistency;
import io.tallystick.settlement.HistoryFilter;
import io.tallystick.settlement.Queries;
import io.tallystick.settlement.ReadPoint;
import io.tallystick.settlement.RefusalFilter;
import io.tallystick.settlement.SumFilter;
import io.tallystick.settlement.SumRow;
import io.tallystick.settlement.TransferFilter;
import io.tallystick.settlement.Views.AccountRow;
import io.tallystick.settlement.Views.AccountsAt;
import io.tallystick.settlement.Views.BalanceRow;
import io.tallystick.settlement.Views.BatchRow;
import io.tallystick.settlement.Views.DebitRecords;
import io.tallystick.settlement.Views.LedgerRow;
import io.tallystick.settlement.Views.ListedMember;
import io.tallystick.settlement.Views.MemberRow;
import io.tallystick.settlement.Views.Page;
import io.tallystick.settlement.Views.ProofRow;
import io.tallystick.settlement.Views.RefusalPage;
import io.tallystick.settlement.Views.SealedRecord;
import io.tallystick.settlement.Views.StatusRow;
import io.tallystick.settlement.Views.TransferAndEnd;
import io.tallystick.settlement.Views.TransferRow;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Answers queries from the ledger (on its apply thread) and the local files (on a few read
 * threads), after a read barrier.
 */
public final class EngineQueries implements Queries, AutoCloseable {
  private static final long SEAL_WAIT_MS = 100;

  private final UUID groupId;
  private final Pipelines pipelines;
  private final ReadThreads threads;
  private final BatchSubscribers subscribers;
  private final StoredFiles files;
  private final Supplier<StatusRow> status;
  private final Supplier<Optional<String>> notReady;
  private final LedgerQueries ledgers;
  private final HoldQueries holds;
  private final BulkQueries bulk;
  private final AccountQueries accounts;
  private final TransferQueries transfers;
  private final SumQueries sums;
  private final BatchQueries batches;
  private final EngineQueries unguarded;

  public EngineQueries(
      UUID groupId,
      Pipelines pipelines,
      LedgerReads ledger,
      IdIndex index,
      SealedBatchStore store,
      TransferColumns columns,
      Supplier<StatusRow> status,
      Supplier<Optional<String>> notReady) {
    this(
        groupId,
        new ReadDesk(pipelines, new ReadThreads(), true),
        ledger,
        StoredFiles.of(index, store, columns),
        new BatchSubscribers(),
        status,
        notReady);
    pipelines.onBatchSealed(subscribers::sealed);
  }

  private EngineQueries(
      UUID groupId,
      ReadDesk desk,
      LedgerReads ledger,
      StoredFiles files,
      BatchSubscribers subscribers,
      Supplier<StatusRow> status,
      Supplier<Optional<String>> notReady) {
    AccountPages pages = new AccountPages(desk.pipelines(), ledger);
    ShownRecords shown = new ShownRecords(desk, pages, files);
    this.groupId = groupId;
    this.pipelines = desk.pipelines();
    this.threads = desk.threads();
    this.subscribers = subscribers;
    this.files = files;
    this.status = status;
    this.notReady = notReady;
    this.ledgers = new LedgerQueries(desk, ledger, pages);
    this.holds = new HoldQueries(desk, ledger, files.records(), shown);
    this.bulk = new BulkQueries(desk, ledger, files, pages, shown);
    this.accounts = new AccountQueries(desk, ledger, files, pages, shown);
    this.transfers = new TransferQueries(desk, files, shown);
    this.sums = new SumQueries(desk, ledger, files, pages, shown);
    this.batches = new BatchQueries(desk, files, shown);
    // The same queries without barriers, for a request that has waited for one.
    this.unguarded =
        desk.behindBarrier()
            ? new EngineQueries(
                groupId,
                new ReadDesk(pipelines, threads, false),
                ledger,
                files,
                subscribers,
                status,
                notReady)
            : this;
  }

  @Override
  public CompletionStage<ReadPoint> at(Consistency consistency) {
    return consistency == Consistency.LOCAL
        ? CompletableFuture.completedFuture(here())
        : pipelines.appliedBarrier().thenApply(index -> here());
  }

  @Override
  public CompletionStage<?> sealSettled() {
    return pipelines
        .sealedThroughSettled()
        .exceptionally(failed -> null)
        .toCompletableFuture()
        .completeOnTimeout(null, SEAL_WAIT_MS, TimeUnit.MILLISECONDS);
  }

  /** Read the sealed height first, since it must not exceed the reported applied height. */
  private ReadPoint here() {
    long sealed = files.store().lastHeight();
    LedgerGauge applied = pipelines.gauge();
    return new ReadPoint(applied.height(), sealed, applied.lastTimestamp(), unguarded);
  }

  @Override
  public UUID groupId() {
    return groupId;
  }

  @Override
  public CompletionStage<List<LedgerRow>> ledgers() {
    return ledgers.all();
  }

  @Override
  public CompletionStage<List<LedgerRow>> ledgersOf(int owner) {
    return ledgers.of(owner);
  }

  @Override
  public CompletionStage<Page<TransferRow>> holds(HoldFilter filter) {
    return holds.open(filter);
  }

  @Override
  public CompletionStage<List<Optional<TransferAndEnd>>> transfersById(List<Id> ids) {
    return bulk.transfers(ids);
  }

  @Override
  public CompletionStage<List<Optional<AccountRow>>> accountsById(List<Id> ids) {
    return bulk.accounts(ids);
  }

  @Override
  public CompletionStage<List<Optional<Page<TransferRow>>>> latestTransfers(
      List<Id> ids, Predicate<AccountRow> visible, HistoryFilter filter, int rowsMax) {
    return bulk.latestTransfers(ids, visible, filter, rowsMax);
  }

  @Override
  public CompletionStage<Optional<LedgerRow>> ledgerByCode(String code) {
    return ledgers.byCode(code);
  }

  @Override
  public Optional<LedgerRow> knownLedger(String code) {
    return ledgers.known(code);
  }

  @Override
  public Optional<LedgerRow> knownLedger(int number) {
    return ledgers.known(number);
  }

  @Override
  public CompletionStage<Optional<MemberRow>> participant(String code) {
    return ledgers.participant(code);
  }

  @Override
  public CompletionStage<Page<ListedMember>> participants(String cursor, int limit) {
    return ledgers.participants(cursor, limit);
  }

  @Override
  public MemberDirectory members() {
    return pipelines.members();
  }

  @Override
  public CompletionStage<Optional<AccountRow>> account(long idHigh, long idLow) {
    return accounts.one(idHigh, idLow);
  }

  @Override
  public CompletionStage<Page<AccountRow>> accounts(AccountFilter filter) {
    return accounts.page(filter);
  }

  @Override
  public CompletionStage<Optional<AccountRow>> accountAt(long idHigh, long idLow, long timestamp) {
    return accounts.oneAt(idHigh, idLow, timestamp);
  }

  @Override
  public CompletionStage<AccountsAt> accountsAt(List<Id> ids, Long timestamp) {
    return accounts.manyAt(ids, timestamp);
  }

  @Override
  public CompletionStage<Optional<Page<TransferRow>>> accountTransfers(
      long idHigh, long idLow, HistoryFilter filter) {
    return accounts.transfers(idHigh, idLow, filter);
  }

  @Override
  public CompletionStage<Optional<DebitRecords>> accountDebits(
      long idHigh, long idLow, long fromTimestamp, int limit) {
    return accounts.debits(idHigh, idLow, fromTimestamp, limit);
  }

  @Override
  public CompletionStage<Optional<Page<BalanceRow>>> accountBalances(
      long idHigh, long idLow, HistoryFilter filter) {
    return accounts.balances(idHigh, idLow, filter);
  }

  @Override
  public CompletionStage<Optional<TransferRow>> transfer(long idHigh, long idLow) {
    return transfers.one(idHigh, idLow);
  }

  @Override
  public CompletionStage<Page<TransferRow>> transfers(TransferFilter filter) {
    return transfers.page(filter);
  }

  @Override
  public CompletionStage<RefusalPage> refusals(RefusalFilter filter) {
    return transfers.refusals(filter);
  }

  @Override
  public CompletionStage<Page<SumRow>> sums(SumFilter filter) {
    return sums.page(filter);
  }

  @Override
  public CompletionStage<Optional<TransferRow>> resolution(long idHigh, long idLow) {
    return transfers.resolution(idHigh, idLow);
  }

  @Override
  public CompletionStage<Optional<Page<TransferRow>>> chain(
      long idHigh, long idLow, String cursor, int limit, Predicate<TransferRow> visible) {
    return transfers.chain(idHigh, idLow, cursor, limit, visible);
  }

  @Override
  public CompletionStage<Optional<ProofRow>> proof(long idHigh, long idLow, long treeSize) {
    return transfers.proof(idHigh, idLow, treeSize);
  }

  @Override
  public CompletionStage<Optional<ProofRow>> resolutionProof(
      long idHigh, long idLow, long treeSize) {
    return transfers.resolutionProof(idHigh, idLow, treeSize);
  }

  @Override
  public CompletionStage<Optional<ProofRow>> ledgerProof(int ledger, long treeSize) {
    return ledgers
        .known(ledger)
        .map(row -> transfers.proofOfEvent(row.timestamp(), treeSize))
        .orElseGet(() -> CompletableFuture.completedFuture(Optional.empty()));
  }

  @Override
  public CompletionStage<List<BatchRow>> batches(long afterHeight, int limit) {
    return batches.after(afterHeight, limit);
  }

  @Override
  public CompletionStage<Optional<BatchRow>> batch(long height) {
    return batches.one(height);
  }

  @Override
  public CompletionStage<Optional<BatchRow>> settledBatch(long height) {
    return batches.settled(height);
  }

  @Override
  public CompletionStage<Optional<byte[]>> sealedBatch(long height) {
    return batches.bytes(height);
  }

  @Override
  public CompletionStage<byte[]> sealedBatches(long afterHeight, int limit, int bytesMax) {
    return batches.manyBytes(afterHeight, limit, bytesMax);
  }

  @Override
  public CompletionStage<List<TransferRow>> batchRecords(long height, int limit) {
    return batches.records(height, limit);
  }

  @Override
  public CompletionStage<List<SealedRecord>> recordsFrom(long firstNumber, int limit) {
    return batches.recordsFrom(firstNumber, limit);
  }

  @Override
  public AutoCloseable subscribe(Consumer<BatchRow> consumer) {
    return subscribers.add(consumer);
  }

  @Override
  public StatusRow status() {
    return status.get();
  }

  @Override
  public Optional<String> notReadyBecause() {
    return notReady.get();
  }

  @Override
  public long skippedNanos() {
    return pipelines.clock().skippedNanos();
  }

  @Override
  public void close() {
    threads.close();
  }
}
