package io.tallystick.api;

import io.tallystick.base.TallystickException;
import io.tallystick.ledger.HoldFilter;
import io.tallystick.participant.MemberDirectory;
import io.tallystick.protocol.Id;
import io.tallystick.settlement.AccountFilter;
import io.tallystick.settlement.Body;
import io.tallystick.settlement.Consistency;
import io.tallystick.settlement.HistoryFilter;
import io.tallystick.settlement.HoldShares;
import io.tallystick.settlement.Intake;
import io.tallystick.settlement.Outcome;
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
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Replaces the engine behind the HTTP server. It records its input, injects failures, and gives
 * canned responses to the queries that need an index.
 */
public class FakeEngine extends FakeLedger implements Intake, Queries {
  /** Received bodies. */
  public final List<Body> submitted = new CopyOnWriteArrayList<>();

  /** Whether {@link #submitted} is filled. */
  public volatile boolean keepBodies = true;

  /** Replaces what {@link #submit} does, unless null. */
  public volatile Function<Body, CompletionStage<Outcome>> intake;

  /** Why the engine is not ready, or null. */
  volatile String notReady;

  /** Failure of every query, or null. */
  public volatile TallystickException queriesFail;

  /** Whether reads are never answered. */
  public volatile boolean readsHang;

  /** Ledger codes that are only found by a read with a barrier. */
  public volatile boolean ledgersHidden;

  /** Consistency requested by the latest read. */
  volatile Consistency lastConsistency;

  volatile HistoryFilter lastHistory;
  volatile TransferFilter lastTransfers;
  volatile AccountFilter lastAccounts;
  volatile long lastAt;

  @Override
  public CompletionStage<Outcome> submit(Body body, long deadlineNanos) {
    if (keepBodies) {
      submitted.add(body);
    }
    Function<Body, CompletionStage<Outcome>> own = intake;
    return own != null ? own.apply(body) : CompletableFuture.completedFuture(settle(body));
  }

  public int subscriberCount() {
    return subscribers.size();
  }

  private <T> CompletionStage<T> now(T value) {
    TallystickException failure = queriesFail;
    if (failure != null) {
      return CompletableFuture.failedFuture(failure);
    }
    return CompletableFuture.completedFuture(value);
  }

  @Override
  public synchronized CompletionStage<ReadPoint> at(Consistency consistency) {
    lastConsistency = consistency;
    if (readsHang) {
      return new CompletableFuture<>();
    }
    return now(new ReadPoint(batches.size(), batches.size() - 1L, clock(), this));
  }

  @Override
  public synchronized CompletionStage<Optional<MemberRow>> participant(String code) {
    return now(
        reads
            .members()
            .participant(code)
            .map(found -> new MemberRow(found, reads.members().keysOf(found.number()), List.of())));
  }

  @Override
  public synchronized CompletionStage<Page<ListedMember>> participants(String cursor, int limit) {
    List<ListedMember> rows = new ArrayList<>();
    for (int i = 1; i <= Math.min(limit, reads.members().participantCount()); i++) {
      rows.add(new ListedMember(reads.members().participant(i), List.of()));
    }
    return now(new Page<>(rows, null));
  }

  @Override
  public MemberDirectory members() {
    return ledger.members();
  }

  @Override
  public synchronized CompletionStage<List<LedgerRow>> ledgers() {
    return now(ledgerRows().toList());
  }

  @Override
  public CompletionStage<List<LedgerRow>> ledgersOf(int owner) {
    return ledgers();
  }

  @Override
  public CompletionStage<Page<TransferRow>> holds(HoldFilter filter) {
    return now(new Page<>(List.of(), null));
  }

  @Override
  public synchronized CompletionStage<List<Optional<TransferAndEnd>>> transfersById(List<Id> ids) {
    return now(
        ids.stream()
            .map(
                id ->
                    Optional.ofNullable(transfers.get(id))
                        .map(row -> new TransferAndEnd(row, null)))
            .toList());
  }

  @Override
  public synchronized CompletionStage<List<Optional<AccountRow>>> accountsById(List<Id> ids) {
    return now(ids.stream().map(this::accountRow).toList());
  }

  @Override
  public CompletionStage<List<Optional<Page<TransferRow>>>> latestTransfers(
      List<Id> ids, Predicate<AccountRow> visible, HistoryFilter filter, int rowsMax) {
    return now(ids)
        .thenApply(
            all ->
                all.stream()
                    .map(
                        id ->
                            accountTransfers(id.high(), id.low(), filter)
                                .toCompletableFuture()
                                .join())
                    .toList());
  }

  @Override
  public synchronized CompletionStage<Optional<LedgerRow>> ledgerByCode(String code) {
    return now(ledgerRow(code));
  }

  @Override
  public synchronized Optional<LedgerRow> knownLedger(String code) {
    return ledgersHidden ? Optional.empty() : ledgerRow(code);
  }

  private Optional<LedgerRow> ledgerRow(String code) {
    return ledgerRows().filter(row -> row.code().equals(code)).findFirst();
  }

  @Override
  public synchronized Optional<LedgerRow> knownLedger(int ledgerNumber) {
    return ledgerRows().filter(row -> row.number() == ledgerNumber).findFirst();
  }

  @Override
  public synchronized CompletionStage<Optional<AccountRow>> account(long idHigh, long idLow) {
    return now(accountRow(new Id(idHigh, idLow)));
  }

  @Override
  public CompletionStage<Optional<AccountRow>> accountAt(long idHigh, long idLow, long timestamp) {
    lastAt = timestamp;
    return account(idHigh, idLow);
  }

  @Override
  public synchronized CompletionStage<AccountsAt> accountsAt(List<Id> ids, Long timestamp) {
    return now(
        new AccountsAt(
            timestamp == null ? clock() : timestamp,
            ids.stream().map(id -> accountRow(id).orElse(null)).toList()));
  }

  @Override
  public synchronized CompletionStage<Page<AccountRow>> accounts(AccountFilter filter) {
    lastAccounts = filter;
    List<AccountRow> rows =
        accountRows()
            .filter(row -> filter.ledger() == null || filter.ledger() == row.ledger())
            .filter(row -> filter.code() == null || filter.code() == row.code())
            .toList();
    boolean more = rows.size() > filter.limit();
    return now(new Page<>(more ? rows.subList(0, filter.limit()) : rows, more ? "next" : null));
  }

  @Override
  public synchronized CompletionStage<Optional<Page<TransferRow>>> accountTransfers(
      long idHigh, long idLow, HistoryFilter filter) {
    lastHistory = filter;
    Id id = new Id(idHigh, idLow);
    if (accountRow(id).isEmpty()) {
      return now(Optional.empty());
    }
    List<TransferRow> rows =
        transfers.values().stream()
            .filter(row -> debit(row.record(), 0).equals(id) || credit(row.record(), 0).equals(id))
            .sorted(Comparator.comparingLong(TransferRow::number).reversed())
            .limit(filter.limit())
            .toList();
    return now(Optional.of(new Page<>(rows, null)));
  }

  @Override
  public CompletionStage<Optional<DebitRecords>> accountDebits(
      long idHigh, long idLow, long fromTimestamp, int limit) {
    throw new UnsupportedOperationException("the server does not ask for it");
  }

  @Override
  public synchronized CompletionStage<Optional<Page<BalanceRow>>> accountBalances(
      long idHigh, long idLow, HistoryFilter filter) {
    lastHistory = filter;
    return now(
        accountRow(new Id(idHigh, idLow))
            .map(
                a ->
                    new Page<>(
                        List.of(
                            new BalanceRow(
                                0,
                                a.timestamp(),
                                a.debitsPending(),
                                a.debitsPosted(),
                                a.creditsPending(),
                                a.creditsPosted())),
                        null)));
  }

  @Override
  public synchronized CompletionStage<Optional<TransferRow>> transfer(long idHigh, long idLow) {
    return now(Optional.ofNullable(transfers.get(new Id(idHigh, idLow))));
  }

  @Override
  public synchronized CompletionStage<Page<TransferRow>> transfers(TransferFilter filter) {
    lastTransfers = filter;
    List<TransferRow> seen =
        transfers.values().stream()
            .filter(row -> filter.visible() == null || filter.visible().test(row))
            .toList();
    return now(new Page<>(seen, null));
  }

  @Override
  public CompletionStage<RefusalPage> refusals(RefusalFilter filter) {
    return now(new RefusalPage(new Page<>(List.of(), null), filter.range().fromTimestamp()));
  }

  @Override
  public CompletionStage<Page<SumRow>> sums(SumFilter filter) {
    lastTransfers = filter.transfers();
    return now(new Page<>(List.of(new SumRow(978, "1", null, 2, BigInteger.TWO.pow(64))), null));
  }

  @Override
  public CompletionStage<Optional<TransferRow>> resolution(long idHigh, long idLow) {
    return now(Optional.empty());
  }

  @Override
  public CompletionStage<Optional<ProofRow>> resolutionProof(
      long idHigh, long idLow, long treeSize) {
    return now(Optional.empty());
  }

  @Override
  public CompletionStage<Optional<Page<TransferRow>>> chain(
      long idHigh, long idLow, String cursor, int limit, Predicate<TransferRow> visible) {
    return transfer(idHigh, idLow)
        .thenApply(found -> found.map(row -> new Page<>(List.of(row), null)));
  }

  @Override
  public synchronized CompletionStage<Optional<ProofRow>> proof(
      long idHigh, long idLow, long treeSize) {
    return now(
        Optional.ofNullable(transfers.get(new Id(idHigh, idLow)))
            .map(
                row ->
                    new ProofRow(
                        row.record(),
                        row.number(),
                        row.number() + 1,
                        List.of(new byte[32]),
                        batches.get((int) row.height() - 1))));
  }

  @Override
  public synchronized CompletionStage<Optional<ProofRow>> ledgerProof(int ledger, long treeSize) {
    return now(
        knownLedger(ledger)
            .map(row -> new ProofRow(new byte[176], 0, 1, List.of(), batches.get(0))));
  }

  @Override
  public synchronized CompletionStage<byte[]> sealedBatches(
      long afterHeight, int limit, int bytesMax) {
    return now(new byte[0]);
  }

  @Override
  public synchronized CompletionStage<List<BatchRow>> batches(long afterHeight, int limit) {
    return now(batches.stream().filter(row -> row.height() > afterHeight).limit(limit).toList());
  }

  @Override
  public synchronized CompletionStage<Optional<BatchRow>> batch(long height) {
    return now(batches.stream().filter(row -> row.height() == height).findFirst());
  }

  @Override
  public CompletionStage<Optional<BatchRow>> settledBatch(long height) {
    return batch(height);
  }

  @Override
  public CompletionStage<Optional<byte[]>> sealedBatch(long height) {
    return batch(height).thenApply(found -> found.map(BatchRow::headerBytes));
  }

  @Override
  public synchronized CompletionStage<List<TransferRow>> batchRecords(long height, int limit) {
    return now(records.getOrDefault(height, List.of()).stream().limit(limit).toList());
  }

  @Override
  public synchronized CompletionStage<List<SealedRecord>> recordsFrom(long firstNumber, int limit) {
    return now(
        records.values().stream()
            .flatMap(List::stream)
            .filter(row -> row.number() >= firstNumber)
            .limit(limit)
            .map(
                row ->
                    new SealedRecord(
                        row, new UUID(0, 0), batches.get((int) row.height() - 1).hash()))
            .toList());
  }

  @Override
  public AutoCloseable subscribe(Consumer<BatchRow> consumer) {
    subscribers.add(consumer);
    return () -> subscribers.remove(consumer);
  }

  @Override
  public UUID groupId() {
    return new UUID(0, 0);
  }

  @Override
  public synchronized StatusRow status() {
    long height = batches.size();
    return new StatusRow(
        "node-1",
        "leader",
        1,
        "main",
        1,
        height,
        height,
        height,
        height == 0 ? "00" : HexFormat.of().formatHex(batches.get(batches.size() - 1).hash()),
        height,
        "none",
        0,
        0,
        reads.nextNumber(),
        reads.accountCount(),
        0,
        clock(),
        0,
        1,
        0,
        1,
        "test",
        List.of(),
        Map.of(),
        HoldShares.NONE,
        Optional.empty());
  }

  @Override
  public Optional<String> notReadyBecause() {
    return Optional.ofNullable(notReady);
  }
}
