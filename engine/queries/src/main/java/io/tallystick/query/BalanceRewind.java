package io.tallystick.query;

import io.tallystick.ledger.AccountView;
import io.tallystick.ledger.RecordType;
import io.tallystick.ledger.StoredRecord;
import io.tallystick.protocol.TransferFlags;
import io.tallystick.protocol.TransferRequest;
import io.tallystick.settlement.Views.BalanceRow;

/**
 * Computes an account's balances at an earlier time by undoing its newer records, newest first. For
 * accounts without the {@code history} flag; limited by {@link HistoryWalk#STEPS_MAX}.
 */
final class BalanceRewind {
  private final SettledRecords records;
  private final HistoryWalk walk;
  private final long createdAt;
  private long debitsPending;
  private long debitsPosted;
  private long creditsPending;
  private long creditsPosted;

  BalanceRewind(SettledRecords records, AccountView account) {
    this.records = records;
    this.walk = new HistoryWalk(records, account.idHigh(), account.idLow());
    this.createdAt = account.timestamp();
    this.debitsPending = account.debitsPending();
    this.debitsPosted = account.debitsPosted();
    this.creditsPending = account.creditsPending();
    this.creditsPosted = account.creditsPosted();
  }

  /**
   * The balances right after the last record at or before a time, or after the account's creation.
   */
  BalanceRow at(long newest, long timestamp) {
    long number = newest;
    long changedAt = createdAt;
    for (int steps = 0; number != StoredRecord.NONE; steps++) {
      HistoryWalk.requireNear(
          steps,
          "more than "
              + HistoryWalk.STEPS_MAX
              + " records have changed this account since then; balances that far back require an"
              + " account with the flag history");
      byte[] record = records.effective(number);
      if (StoredRecord.timestamp(record, 0) <= timestamp) {
        changedAt = StoredRecord.timestamp(record, 0);
        break;
      }
      takeBack(record);
      number = walk.previous(record);
    }
    return new BalanceRow(
        number, changedAt, debitsPending, debitsPosted, creditsPending, creditsPosted);
  }

  private void takeBack(byte[] record) {
    long actual = StoredRecord.actualAmount(record, 0);
    int flags = TransferRequest.flags(record, 0);
    long posted = 0;
    long pending = 0;
    if (StoredRecord.type(record, 0) == RecordType.PENDING_EXPIRED) {
      pending = -actual;
    } else if ((flags & TransferFlags.PENDING) != 0) {
      pending = actual;
    } else if ((flags & TransferFlags.POST_PENDING_TRANSFER) != 0) {
      pending = -held(record);
      posted = actual;
    } else if ((flags & TransferFlags.VOID_PENDING_TRANSFER) != 0) {
      pending = -held(record);
    } else {
      posted = actual;
    }
    if (walk.isDebit(record)) {
      debitsPending -= pending;
      debitsPosted -= posted;
    } else {
      creditsPending -= pending;
      creditsPosted -= posted;
    }
  }

  private long held(byte[] record) {
    return StoredRecord.actualAmount(records.raw(StoredRecord.related(record, 0)), 0);
  }
}
