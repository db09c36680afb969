package io.tallystick.query;

import io.tallystick.base.TallystickException;
import io.tallystick.ledger.RecordType;
import io.tallystick.ledger.StoredRecord;
import io.tallystick.persistence.file.FailedWrites;
import io.tallystick.persistence.file.FileAccess;
import io.tallystick.persistence.index.column.ColumnHost;
import io.tallystick.persistence.segment.FamilySettings;
import io.tallystick.persistence.segment.FixedSegments;
import io.tallystick.protocol.TransferFlags;
import io.tallystick.protocol.TransferRequest;
import io.tallystick.settlement.AmountRange;
import io.tallystick.settlement.TransferFilter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * Stored records of every kind in real segments, with so few values that filters match. For each
 * record there are the values that a reader sees: its own, or those of the transfer that it
 * resolves.
 */
public final class SettledByChance implements ColumnHost, AutoCloseable {
  /** Fields of a record; null for records that no filter finds. */
  private record Said(
      long number,
      long time,
      long data128,
      long data64,
      int data32,
      int code,
      int ledger,
      int key) {
    /** Participants have two keys each; keys 0 and 1 belong to no participant. */
    int submitter() {
      return key / 2;
    }

    boolean isWanted(TransferFilter filter) {
      return time >= filter.fromTimestamp()
          && time <= filter.toTimestamp()
          && (filter.userData128() == null
              || (filter.userData128()[0] == data128 && filter.userData128()[1] == data128))
          && (filter.userData64() == null || filter.userData64() == data64)
          && (filter.userData32() == null || filter.userData32() == data32)
          && (filter.code() == null || filter.code() == code)
          && (filter.ledger() == null || filter.ledger() == ledger)
          && (filter.submitter() == null || filter.submitter() == submitter())
          && (filter.key() == null || filter.key() == key || !isKeyKnown(number));
    }
  }

  private static final long[] DATA_64 = {0, 1, 255, 256, -1, Long.MIN_VALUE};
  private static final int[] DATA_32 = {0, 1, 20_270_115, -1};
  private static final int[] CODES = {1, 2, 256, 65_535};
  private static final int[] LEDGERS = {1, 2, -7};
  private static final long[] AMOUNTS = {0, 1, 3_820, 5_000, 10_000, Long.MAX_VALUE, 7};
  private static final int KEYS = 8;
  private static final long START = 1_790_000_000_000_000_000L;

  public final List<TallystickException> failures = new CopyOnWriteArrayList<>();
  private final SplittableRandom random;
  private final FixedSegments records;
  private final List<Said> said = new ArrayList<>();
  private final List<Said> pendings = new ArrayList<>();
  private long time = START;

  public SettledByChance(Path folder, SplittableRandom random) {
    this.random = random;
    this.records =
        FixedSegments.open(
            folder, FamilySettings.records(), FileAccess.standard(), new FailedWrites("records"));
  }

  public FixedSegments records() {
    return records;
  }

  public void add(int count) {
    for (int i = 0; i < count; i++) {
      time += 1 + random.nextInt(3);
      byte[] record = new byte[StoredRecord.BYTES];
      said.add(random.nextInt(8) == 0 ? other(record) : transfer(record));
      records.append(record, 0, 1);
    }
  }

  private Said transfer(byte[] record) {
    boolean resolves = !pendings.isEmpty() && random.nextInt(3) == 0;
    Said pending = resolves ? pendings.get(random.nextInt(pendings.size())) : null;
    boolean holds = !resolves && random.nextInt(3) == 0;
    Said own =
        new Said(
            said.size(),
            time,
            random.nextInt(3),
            DATA_64[random.nextInt(DATA_64.length)],
            DATA_32[random.nextInt(DATA_32.length)],
            resolves && random.nextBoolean() ? 0 : CODES[random.nextInt(CODES.length)],
            resolves && random.nextBoolean() ? 0 : LEDGERS[random.nextInt(LEDGERS.length)],
            random.nextInt(KEYS));
    int flags = holds ? TransferFlags.PENDING : 0;
    if (resolves) {
      flags =
          random.nextBoolean()
              ? TransferFlags.POST_PENDING_TRANSFER
              : TransferFlags.VOID_PENDING_TRANSFER;
    }
    write(record, own, flags, RecordType.TRANSFER_CREATED, pending);
    Said shown = resolves ? inheriting(own, pending) : own;
    if (holds) {
      pendings.add(shown);
    }
    return shown;
  }

  private static Said inheriting(Said own, Said pending) {
    return new Said(
        own.number,
        own.time,
        own.data128 != 0 ? own.data128 : pending.data128,
        own.data64 != 0 ? own.data64 : pending.data64,
        own.data32 != 0 ? own.data32 : pending.data32,
        own.code != 0 ? own.code : pending.code,
        own.ledger != 0 ? own.ledger : pending.ledger,
        own.key);
  }

  /** A record that is not part of lists of transfers, although its bytes look similar. */
  private Said other(byte[] record) {
    int[] types = {
      RecordType.TRANSFER_REFUSED,
      RecordType.PENDING_EXPIRED,
      RecordType.ACCOUNT_CREATED,
      RecordType.LEDGER_DECLARED
    };
    int type = types[random.nextInt(types.length)];
    boolean expired = type == RecordType.PENDING_EXPIRED && !pendings.isEmpty();
    Said like = new Said(said.size(), time, 1, 1, 1, CODES[0], LEDGERS[0], 2);
    write(record, like, 0, type, expired ? pendings.get(0) : null);
    return null;
  }

  private static void write(byte[] record, Said of, int flags, int type, Said related) {
    TransferRequest.userData128(record, 0, of.data128, of.data128);
    TransferRequest.userData64(record, 0, of.data64);
    TransferRequest.userData32(record, 0, of.data32);
    TransferRequest.code(record, 0, of.code);
    TransferRequest.ledger(record, 0, of.ledger);
    TransferRequest.flags(record, 0, flags);
    TransferRequest.timestamp(record, 0, of.time);
    long number = related == null ? StoredRecord.NONE : related.number;
    if (related == null) {
      TransferRequest.debitAccountId(record, 0, 0, 1 + of.number % 5);
      TransferRequest.creditAccountId(record, 0, -1, 1 + of.number % 3);
    }
    long amount = AMOUNTS[(int) (of.time % AMOUNTS.length)];
    StoredRecord.tail(record, 0, type, 0, amount, StoredRecord.NONE, StoredRecord.NONE, 0, number);
    StoredRecord.submitter(record, 0, of.submitter());
  }

  /** A filter without a cursor; most match at least one record. */
  public TransferFilter filter() {
    long from = START + random.nextLong(time - START + 3) - 1;
    long to = random.nextInt(10) == 0 ? -5 : from + random.nextLong(time - from + 3);
    long data128 = random.nextInt(4);
    Integer key = random.nextInt(3) == 0 ? 2 + random.nextInt(KEYS) : null;
    Integer submitter = random.nextInt(3) == 0 ? random.nextInt(KEYS / 2) : null;
    return new TransferFilter(
        random.nextBoolean() ? null : DATA_64[random.nextInt(DATA_64.length)],
        random.nextBoolean() ? null : DATA_32[random.nextInt(DATA_32.length)],
        random.nextBoolean() ? null : new long[] {data128, data128},
        random.nextBoolean() ? null : CODES[random.nextInt(CODES.length)],
        random.nextBoolean() ? null : LEDGERS[random.nextInt(LEDGERS.length)],
        key == null ? submitter : Integer.valueOf(key / 2),
        key,
        random.nextBoolean() ? 0 : from,
        random.nextBoolean() ? Long.MAX_VALUE : to,
        null,
        1 + random.nextInt(20),
        null,
        AmountRange.ANY);
  }

  /** Number of the submitting key stored with a transfer; 0 for none. */
  public int keyOf(long number) {
    return isKeyKnown(number) ? said.get((int) number).key : 0;
  }

  private static boolean isKeyKnown(long number) {
    return number % 7 != 0;
  }

  /** Numbers of the transfers that match a filter, newest first. */
  public List<Long> naive(TransferFilter filter) {
    List<Long> numbers = new ArrayList<>();
    for (int i = said.size() - 1; i >= 0; i--) {
      if (said.get(i) != null && said.get(i).isWanted(filter)) {
        numbers.add((long) i);
      }
    }
    return numbers;
  }

  /** Whether the bytes have the values of the record with this number. */
  public boolean says(long number, byte[] record) {
    Said shown = said.get((int) number);
    return TransferRequest.userData128High(record, 0) == shown.data128
        && TransferRequest.userData128Low(record, 0) == shown.data128
        && TransferRequest.userData64(record, 0) == shown.data64
        && TransferRequest.userData32(record, 0) == shown.data32
        && TransferRequest.code(record, 0) == shown.code
        && TransferRequest.ledger(record, 0) == shown.ledger
        && TransferRequest.timestamp(record, 0) == shown.time;
  }

  @Override
  public long recordCount() {
    return records.count();
  }

  @Override
  public void forceThrough(long number) {
    records.force();
  }

  @Override
  public boolean hasRoom() {
    return true;
  }

  @Override
  public void failed(TallystickException failure) {
    failures.add(failure);
  }

  @Override
  public void close() {
    records.close();
  }
}
