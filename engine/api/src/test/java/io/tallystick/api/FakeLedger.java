package io.tallystick.api;

import io.tallystick.account.MemoryLedger;
import io.tallystick.batch.BatchHeader;
import io.tallystick.ledger.AccountView;
import io.tallystick.ledger.LedgerReads;
import io.tallystick.ledger.LedgerView;
import io.tallystick.ledger.RecordType;
import io.tallystick.ledger.StoredRecord;
import io.tallystick.protocol.Id;
import io.tallystick.protocol.TransferRequest;
import io.tallystick.settlement.Body;
import io.tallystick.settlement.Outcome;
import io.tallystick.settlement.Views.AccountRow;
import io.tallystick.settlement.Views.BatchRow;
import io.tallystick.settlement.Views.LedgerRow;
import io.tallystick.settlement.Views.TransferRow;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The state behind {@link FakeEngine}. The real ledger decides every row; this class presents its
 * state as the rows of queries, and makes up the batches' headers. Each body is one batch.
 */
abstract class FakeLedger {
  public static final long T0 = 1_790_000_000_000_000_000L;

  final MemoryLedger ledger = new MemoryLedger();
  final LedgerReads reads = ledger.reads();
  final Map<Id, TransferRow> transfers = new LinkedHashMap<>();
  final List<BatchRow> batches = new ArrayList<>();
  final Map<Long, List<TransferRow>> records = new LinkedHashMap<>();
  final List<Consumer<BatchRow>> subscribers = new CopyOnWriteArrayList<>();

  /** Applies a body as one batch. */
  public synchronized Outcome settle(Body body) {
    long first = reads.nextNumber();
    long height = batches.size() + 1L;
    Outcome outcome = ledger.apply(body, height, T0 + body.rows());
    List<TransferRow> rows = new ArrayList<>();
    for (byte[] record : ledger.records(first)) {
      TransferRow row = row(record, first + rows.size(), height);
      rows.add(row);
      int type = StoredRecord.type(record, 0);
      if (type == RecordType.TRANSFER_CREATED || type == RecordType.TRANSFER_REFUSED) {
        transfers.put(id(record), row);
      }
    }
    seal(first, rows);
    return outcome;
  }

  /** Seals a number of empty batches. */
  public synchronized void sealEmpty(int count) {
    for (int i = 0; i < count; i++) {
      seal(reads.nextNumber(), List.of());
    }
  }

  /** Ids of the created transfers, oldest first. */
  public synchronized List<Id> createdIds() {
    return transfers.keySet().stream()
        .filter(
            id -> StoredRecord.type(transfers.get(id).record(), 0) == RecordType.TRANSFER_CREATED)
        .toList();
  }

  long clock() {
    return Math.max(T0, reads.lastTimestamp());
  }

  Stream<LedgerRow> ledgerRows() {
    return reads.ledgers().stream().map(FakeLedger::row);
  }

  Stream<AccountRow> accountRows() {
    return IntStream.range(0, reads.accountCount()).mapToObj(slot -> row(reads.account(slot)));
  }

  Optional<AccountRow> accountRow(Id id) {
    int slot = reads.accountSlot(id.high(), id.low());
    return slot == LedgerReads.ABSENT ? Optional.empty() : Optional.of(row(reads.account(slot)));
  }

  static Id debit(byte[] b, int at) {
    return new Id(
        TransferRequest.debitAccountIdHigh(b, at), TransferRequest.debitAccountIdLow(b, at));
  }

  static Id credit(byte[] b, int at) {
    return new Id(
        TransferRequest.creditAccountIdHigh(b, at), TransferRequest.creditAccountIdLow(b, at));
  }

  private static Id id(byte[] record) {
    return new Id(TransferRequest.idHigh(record, 0), TransferRequest.idLow(record, 0));
  }

  private static LedgerRow row(LedgerView view) {
    return new LedgerRow(
        view.number(),
        view.code(),
        view.scale(),
        view.timestamp(),
        view.accounts(),
        view.debitsPending().toString(),
        view.debitsPosted().toString(),
        view.creditsPending().toString(),
        view.creditsPosted().toString());
  }

  private AccountRow row(AccountView view) {
    return new AccountRow(
        batches.size(),
        view.owner(),
        view.idHigh(),
        view.idLow(),
        view.name(),
        view.ledger(),
        view.code(),
        view.flags(),
        view.userData128High(),
        view.userData128Low(),
        view.userData64(),
        view.userData32(),
        view.debitsPending(),
        view.debitsPosted(),
        view.creditsPending(),
        view.creditsPosted(),
        view.timestamp());
  }

  /** A record with the names and owners of its accounts. */
  private TransferRow row(byte[] record, long number, long height) {
    List<Id> accounts =
        switch (StoredRecord.type(record, 0)) {
          case RecordType.ACCOUNT_CREATED, RecordType.ACCOUNT_RESTRICTED ->
              List.of(id(record), Id.ZERO);
          case RecordType.TRANSFER_CREATED,
              RecordType.TRANSFER_REFUSED,
              RecordType.PENDING_EXPIRED ->
              List.of(debit(record, 0), credit(record, 0));
          default -> List.of(Id.ZERO, Id.ZERO);
        };
    Optional<AccountRow> debited = accountRow(accounts.get(0));
    Optional<AccountRow> credited = accountRow(accounts.get(1));
    return new TransferRow(
        record,
        number,
        height,
        debited.map(AccountRow::name).orElse(null),
        credited.map(AccountRow::name).orElse(null),
        debited.map(AccountRow::owner).orElse(TransferRow.NO_OWNER),
        credited.map(AccountRow::owner).orElse(TransferRow.NO_OWNER));
  }

  private void seal(long first, List<TransferRow> rows) {
    BatchRow batch = batch(batches.size() + 1L, first, rows.size(), clock());
    batches.add(batch);
    records.put(batch.height(), rows);
    subscribers.forEach(subscriber -> subscriber.accept(batch));
  }

  private static BatchRow batch(long height, long first, int count, long timestamp) {
    byte[] hash = new byte[32];
    Arrays.fill(hash, (byte) height);
    return new BatchRow(
        height,
        1,
        1,
        1,
        first,
        count,
        timestamp,
        false,
        hash,
        hash,
        hash,
        hash,
        hash,
        new byte[BatchHeader.BYTES]);
  }
}
