package io.tallystick.query;

import io.tallystick.base.TallystickException;
import io.tallystick.ledger.AccountView;
import io.tallystick.ledger.RecordType;
import io.tallystick.ledger.StoredRecord;
import io.tallystick.protocol.AccountFlags;
import io.tallystick.protocol.TransferFlags;
import io.tallystick.protocol.TransferRequest;

/**
 * Determines whether an account was closed at an earlier time. A closed account accepts only voids
 * and expiries, so the newest other record before that time shows it, usually the first one read.
 */
final class ClosingWalk {
  private final SettledRecords records;
  private final AccountView account;
  private final HistoryWalk walk;

  ClosingWalk(SettledRecords records, AccountView account) {
    this.records = records;
    this.account = account;
    this.walk = new HistoryWalk(records, account.idHigh(), account.idLow());
  }

  /**
   * Whether it was closed right after one of its records.
   *
   * @param newest the record's number; {@link StoredRecord#NONE} for the time before the first
   * @throws TallystickException {@code history_not_kept} (UNPROCESSABLE) after {@link
   *     HistoryWalk#STEPS_MAX} consecutive voids and expiries
   */
  boolean closedAfter(long newest) {
    long number = newest;
    for (int steps = 0; number != StoredRecord.NONE; steps++) {
      HistoryWalk.requireNear(
          steps,
          "more than "
              + HistoryWalk.STEPS_MAX
              + " voids and expiries precede the record that shows whether the account was closed at"
              + " that time");
      byte[] record = records.effective(number);
      if (!releases(record)) {
        return closes(record);
      }
      if (closes(records.raw(StoredRecord.related(record, 0)))) {
        return false;
      }
      number = walk.previous(record);
    }
    // An account created closed has no records and never reopens.
    return account.lastRecord() == StoredRecord.NONE
        && (account.flags() & AccountFlags.CLOSED) != 0;
  }

  private static boolean releases(byte[] record) {
    return StoredRecord.type(record, 0) == RecordType.PENDING_EXPIRED
        || (TransferRequest.flags(record, 0) & TransferFlags.VOID_PENDING_TRANSFER) != 0;
  }

  private boolean closes(byte[] record) {
    int closing = walk.isDebit(record) ? TransferFlags.CLOSING_DEBIT : TransferFlags.CLOSING_CREDIT;
    return (TransferRequest.flags(record, 0) & closing) != 0;
  }
}
