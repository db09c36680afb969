package io.tallystick.query;

import io.tallystick.ledger.RecordType;
import io.tallystick.ledger.StoredRecord;
import io.tallystick.persistence.index.column.RecordSource;
import io.tallystick.protocol.Escrows;
import io.tallystick.protocol.TransferFlags;
import io.tallystick.protocol.TransferRequest;

/**
 * Reads stored records by number, including the fields that posts and voids inherit. Thread-safe.
 */
final class SettledRecords {
  private static final int RESOLVES =
      TransferFlags.POST_PENDING_TRANSFER | TransferFlags.VOID_PENDING_TRANSFER;

  private final RecordSource records;

  SettledRecords(RecordSource records) {
    this.records = records;
  }

  /** A source for one query that reads many records below {@code recordCount}. */
  ReadAhead readAhead(long recordCount) {
    return new ReadAhead(records, recordCount);
  }

  /** The 176 bytes as hashed. */
  byte[] raw(long number) {
    byte[] record = new byte[StoredRecord.BYTES];
    records.read(number, 1, record, 0);
    return record;
  }

  /** The record with inherited accounts, ledger, code and user data. */
  byte[] effective(long number) {
    byte[] record = new byte[StoredRecord.BYTES];
    effective(number, 1, record, 0);
    return record;
  }

  /** The same for {@code count} records starting with {@code first}. */
  void effective(long first, int count, byte[] into, int offset) {
    records.read(first, count, into, offset);
    byte[] apart = null;
    for (int i = 0; i < count; i++) {
      int at = offset + i * StoredRecord.BYTES;
      if (!inherits(into, at)) {
        continue;
      }
      long related = StoredRecord.related(into, at);
      if (related >= first) {
        // A pending transfer inherits nothing, so its record is complete.
        inherit(into, at, into, offset + (int) (related - first) * StoredRecord.BYTES);
      } else {
        apart = apart == null ? new byte[StoredRecord.BYTES] : apart;
        records.read(related, 1, apart, 0);
        inherit(into, at, apart, 0);
      }
    }
  }

  /**
   * Whether a record is a void or an expiry. The agent of an escrow submits its posts, but learns
   * of these only through the hold.
   */
  private static boolean releasesHold(byte[] record) {
    return StoredRecord.type(record, 0) == RecordType.PENDING_EXPIRED
        || (inherits(record, 0)
            && (TransferRequest.flags(record, 0) & TransferFlags.VOID_PENDING_TRANSFER) != 0);
  }

  /** The record with the terms that apply: the hold of a void or expiry, otherwise itself. */
  byte[] terms(byte[] record) {
    return releasesHold(record) ? raw(StoredRecord.related(record, 0)) : record;
  }

  private static boolean inherits(byte[] record, int at) {
    return StoredRecord.type(record, at) == RecordType.TRANSFER_CREATED
        && (TransferRequest.flags(record, at) & RESOLVES) != 0
        && StoredRecord.related(record, at) != StoredRecord.NONE;
  }

  private static void inherit(byte[] record, int at, byte[] pending, int from) {
    copyIfZero(record, at, pending, from, TransferRequest.DEBIT_ACCOUNT_ID, 16);
    copyIfZero(record, at, pending, from, TransferRequest.CREDIT_ACCOUNT_ID, 16);
    if (!Escrows.hasCondition(pending, from)) {
      copyIfZero(record, at, pending, from, TransferRequest.USER_DATA_128, 16);
    }
    copyIfZero(record, at, pending, from, TransferRequest.USER_DATA_64, 8);
    copyIfZero(record, at, pending, from, TransferRequest.USER_DATA_32, 4);
    copyIfZero(record, at, pending, from, TransferRequest.LEDGER, 4);
    copyIfZero(record, at, pending, from, TransferRequest.CODE, 2);
  }

  private static void copyIfZero(
      byte[] record, int at, byte[] pending, int from, int field, int bytes) {
    for (int i = 0; i < bytes; i++) {
      if (record[at + field + i] != 0) {
        return;
      }
    }
    System.arraycopy(pending, from + field, record, at + field, bytes);
  }
}
