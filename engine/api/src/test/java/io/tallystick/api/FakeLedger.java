package io.tallystick.api;

import io.tallystick.batch.BatchHeader;
import io.tallystick.ledger.RecordType;
import io.tallystick.ledger.StoredRecord;
import io.tallystick.protocol.AccountRequest;
import io.tallystick.protocol.AccountResult;
import io.tallystick.protocol.Id;
import io.tallystick.protocol.LedgerRequest;
import io.tallystick.protocol.LedgerResult;
import io.tallystick.protocol.TransferFlags;
import io.tallystick.protocol.TransferRequest;
import io.tallystick.protocol.TransferResult;
import io.tallystick.settlement.Body;
import io.tallystick.settlement.BodyKind;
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
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;

/** The ledger behind {@link FakeEngine}, with a few of the real rules. Each body is one batch. */
abstract class FakeLedger {
  public static final long T0 = 1_790_000_000_000_000_000L;

  final Map<String, LedgerRow> ledgers = new LinkedHashMap<>();
  final Map<Id, AccountRow> accounts = new LinkedHashMap<>();
  final Map<Id, TransferRow> transfers = new LinkedHashMap<>();
  final List<BatchRow> batches = new ArrayList<>();
  final Map<Long, List<TransferRow>> records = new LinkedHashMap<>();
  final List<Consumer<BatchRow>> subscribers = new CopyOnWriteArrayList<>();

  /** Participants and keys. */
  final FakeMembers members = new FakeMembers();

  long number;
  long clock = T0;

  /** Applies a body as one batch. */
  public synchronized Outcome settle(Body body) {
    int n = body.rows();
    Outcome outcome =
        new Outcome(
            batches.size() + 1L,
            new int[n],
            new long[n],
            new int[n],
            new long[n],
            body.balances() ? new long[n * 8] : null);
    List<TransferRow> rows = new ArrayList<>();
    long first = number;
    for (int row = 0; row < n; row++) {
      int at = row * Body.RECORD_BYTES;
      long timestamp = ++clock;
      outcome.timestamps()[row] = timestamp;
      int result =
          switch (body.kind()) {
            case LEDGERS -> ledger(body.records(), at, timestamp, rows);
            case ACCOUNTS ->
                account(
                    body.records(),
                    at,
                    body.submitter().owner(),
                    body.names().isEmpty() ? null : body.names().get(row),
                    timestamp,
                    rows);
            case TRANSFERS -> transfer(body.records(), at, outcome, row, rows);
            case PARTICIPANTS, KEYS, CLAIMS, RESTRICTIONS -> 0;
          };
      outcome.results()[row] = result;
      if (outcome.balances() != null) {
        fillBalances(outcome, row, body.records(), at);
      }
    }
    if (body.kind() == BodyKind.PARTICIPANTS || body.kind() == BodyKind.KEYS) {
      members(body, outcome, rows);
    }
    seal(first, rows);
    return outcome;
  }

  private void members(Body body, Outcome outcome, List<TransferRow> rows) {
    FakeMembers.Applied applied = members.apply(body, clock);
    System.arraycopy(applied.results(), 0, outcome.results(), 0, body.rows());
    for (byte[] stored : applied.records()) {
      rows.add(new TransferRow(stored, number++, batches.size() + 1L, null, null, -1, -1));
    }
  }

  private void fillBalances(Outcome outcome, int row, byte[] b, int at) {
    if (outcome.results()[row] != 0) {
      Arrays.fill(outcome.balances(), row * 8, row * 8 + 8, Outcome.NO_BALANCE);
      return;
    }
    AccountRow debit = accounts.get(debit(b, at));
    AccountRow credit = accounts.get(credit(b, at));
    long[] all = outcome.balances();
    int i = row * 8;
    all[i] = debit.debitsPending();
    all[i + 1] = debit.debitsPosted();
    all[i + 2] = debit.creditsPending();
    all[i + 3] = debit.creditsPosted();
    all[i + 4] = credit.debitsPending();
    all[i + 5] = credit.debitsPosted();
    all[i + 6] = credit.creditsPending();
    all[i + 7] = credit.creditsPosted();
  }

  private int ledger(byte[] b, int at, long timestamp, List<TransferRow> rows) {
    String code = LedgerRequest.code(b, at);
    LedgerRow existing = ledgers.get(code);
    if (existing != null) {
      return existing.scale() == LedgerRequest.scale(b, at)
          ? LedgerResult.EXISTS.number()
          : LedgerResult.EXISTS_WITH_DIFFERENT_SCALE.number();
    }
    if (LedgerRequest.ledger(b, at) == 0) {
      return LedgerResult.ID_MUST_NOT_BE_ZERO.number();
    }
    ledgers.put(
        code,
        new LedgerRow(
            LedgerRequest.ledger(b, at),
            code,
            LedgerRequest.scale(b, at),
            timestamp,
            0,
            "0",
            "0",
            "0",
            "0"));
    rows.add(record(b, at, RecordType.LEDGER_DECLARED, 0, 0, timestamp, null));
    return 0;
  }

  private int account(
      byte[] b, int at, int owner, String name, long timestamp, List<TransferRow> rows) {
    Id id = new Id(AccountRequest.idHigh(b, at), AccountRequest.idLow(b, at));
    AccountRow existing = accounts.get(id);
    if (existing != null) {
      return existing.code() == AccountRequest.code(b, at)
          ? AccountResult.EXISTS.number()
          : AccountResult.EXISTS_WITH_DIFFERENT_CODE.number();
    }
    if (id.equals(Id.ZERO)) {
      return AccountResult.ID_MUST_NOT_BE_ZERO.number();
    }
    if (AccountRequest.code(b, at) == 0) {
      return AccountResult.CODE_MUST_NOT_BE_ZERO.number();
    }
    accounts.put(
        id,
        new AccountRow(
            batches.size() + 1L,
            owner,
            id.high(),
            id.low(),
            name,
            AccountRequest.ledger(b, at),
            AccountRequest.code(b, at),
            AccountRequest.flags(b, at),
            AccountRequest.userData128High(b, at),
            AccountRequest.userData128Low(b, at),
            AccountRequest.userData64(b, at),
            AccountRequest.userData32(b, at),
            0,
            0,
            0,
            0,
            timestamp));
    rows.add(record(b, at, RecordType.ACCOUNT_CREATED, 0, 0, timestamp, name));
    return 0;
  }

  private int transfer(byte[] b, int at, Outcome outcome, int row, List<TransferRow> rows) {
    long timestamp = outcome.timestamps()[row];
    Id id = new Id(TransferRequest.idHigh(b, at), TransferRequest.idLow(b, at));
    if (id.equals(Id.ZERO)) {
      return TransferResult.ID_MUST_NOT_BE_ZERO.number();
    }
    TransferRow existing = transfers.get(id);
    if (existing != null) {
      long first = StoredRecord.timestamp(existing.record(), 0);
      outcome.timestamps()[row] = first;
      if (StoredRecord.type(existing.record(), 0) == RecordType.TRANSFER_REFUSED) {
        outcome.firstResults()[row] = StoredRecord.result(existing.record(), 0);
        outcome.firstTimestamps()[row] = first;
        return TransferResult.ID_ALREADY_FAILED.number();
      }
      return TransferRequest.amount(existing.record(), 0) == TransferRequest.amount(b, at)
          ? TransferResult.EXISTS.number()
          : TransferResult.EXISTS_WITH_DIFFERENT_AMOUNT.number();
    }
    boolean resolves =
        (TransferRequest.flags(b, at)
                & (TransferFlags.POST_PENDING_TRANSFER | TransferFlags.VOID_PENDING_TRANSFER))
            != 0;
    AccountRow debit = accounts.get(debit(b, at));
    AccountRow credit = accounts.get(credit(b, at));
    int result = 0;
    if (!resolves && debit == null) {
      result = TransferResult.DEBIT_ACCOUNT_NOT_FOUND.number();
    } else if (!resolves && credit == null) {
      result = TransferResult.CREDIT_ACCOUNT_NOT_FOUND.number();
    }
    long amount = TransferRequest.amount(b, at);
    TransferRow stored =
        record(
            b,
            at,
            result == 0 ? RecordType.TRANSFER_CREATED : RecordType.TRANSFER_REFUSED,
            result,
            result == 0 ? amount : 0,
            timestamp,
            debit == null ? null : debit.name());
    transfers.put(id, stored);
    rows.add(stored);
    if (result == 0 && !resolves) {
      accounts.put(debit(b, at), moved(debit, amount, 0));
      accounts.put(credit(b, at), moved(credit, 0, amount));
    }
    return result;
  }

  private static AccountRow moved(AccountRow a, long debits, long credits) {
    return new AccountRow(
        a.height(),
        a.owner(),
        a.idHigh(),
        a.idLow(),
        a.name(),
        a.ledger(),
        a.code(),
        a.flags(),
        a.userData128High(),
        a.userData128Low(),
        a.userData64(),
        a.userData32(),
        a.debitsPending(),
        a.debitsPosted() + debits,
        a.creditsPending(),
        a.creditsPosted() + credits,
        a.timestamp());
  }

  static Id debit(byte[] b, int at) {
    return new Id(
        TransferRequest.debitAccountIdHigh(b, at), TransferRequest.debitAccountIdLow(b, at));
  }

  static Id credit(byte[] b, int at) {
    return new Id(
        TransferRequest.creditAccountIdHigh(b, at), TransferRequest.creditAccountIdLow(b, at));
  }

  private TransferRow record(
      byte[] b, int at, int type, int result, long actual, long timestamp, String name) {
    byte[] stored = new byte[StoredRecord.BYTES];
    System.arraycopy(b, at, stored, 0, Body.RECORD_BYTES);
    TransferRequest.timestamp(stored, 0, timestamp);
    StoredRecord.tail(stored, 0, type, result, actual, -1, -1, 0, -1);
    AccountRow debited = type == RecordType.ACCOUNT_CREATED ? null : accounts.get(debit(b, at));
    AccountRow credited = type == RecordType.ACCOUNT_CREATED ? null : accounts.get(credit(b, at));
    return new TransferRow(
        stored,
        number++,
        batches.size() + 1L,
        name,
        credited == null ? null : credited.name(),
        debited == null ? TransferRow.NO_OWNER : debited.owner(),
        credited == null ? TransferRow.NO_OWNER : credited.owner());
  }

  private void seal(long first, List<TransferRow> rows) {
    BatchRow batch = batch(batches.size() + 1L, first, rows.size(), clock);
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

  /** Ids of the created transfers, oldest first. */
  public synchronized List<Id> createdIds() {
    return transfers.keySet().stream()
        .filter(
            id -> StoredRecord.type(transfers.get(id).record(), 0) == RecordType.TRANSFER_CREATED)
        .toList();
  }

  /** A ledger with the totals of its accounts. */
  LedgerRow withTotals(LedgerRow ledger) {
    List<AccountRow> own =
        accounts.values().stream().filter(row -> row.ledger() == ledger.number()).toList();
    return new LedgerRow(
        ledger.number(),
        ledger.code(),
        ledger.scale(),
        ledger.timestamp(),
        own.size(),
        "0",
        Long.toString(own.stream().mapToLong(AccountRow::debitsPosted).sum()),
        "0",
        Long.toString(own.stream().mapToLong(AccountRow::creditsPosted).sum()));
  }

  /** Seals a number of empty batches. */
  public synchronized void sealEmpty(int count) {
    for (int i = 0; i < count; i++) {
      seal(number, List.of());
    }
  }
}
