package io.tallystick.query;

import io.tallystick.ledger.AccountView;
import io.tallystick.ledger.BalanceEntry;
import io.tallystick.ledger.BalanceEntrySearch;
import io.tallystick.ledger.RecordType;
import io.tallystick.ledger.StoredRecord;
import io.tallystick.persistence.segment.CheckedRecords;
import io.tallystick.protocol.AccountFlags;
import io.tallystick.protocol.TransferRequest;
import io.tallystick.protocol.error.ProtocolError;
import io.tallystick.settlement.AmountRange;
import io.tallystick.settlement.HistoryFilter;
import io.tallystick.settlement.Views.BalanceRow;
import io.tallystick.settlement.Views.DebitRecords;
import io.tallystick.settlement.Views.Page;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongSupplier;

/** Reads an account's history from the local files. For read threads. */
final class HistoryPages {
  private final SettledRecords records;
  private final LongSupplier recordCount;
  private final CheckedRecords balanceEntries;

  HistoryPages(SettledRecords records, LongSupplier recordCount, CheckedRecords balanceEntries) {
    this.records = records;
    this.recordCount = recordCount;
    this.balanceEntries = balanceEntries;
  }

  /** One page of the account's records, newest first. */
  HistoryWalk.Found transfers(AccountView account, HistoryFilter filter) {
    HistoryWalk walk = new HistoryWalk(records, account.idHigh(), account.idLow());
    boolean keepsHistory = (account.flags() & AccountFlags.HISTORY) != 0;
    boolean byAmount = !filter.amounts().equals(AmountRange.ANY);
    return walk.find(start(account, filter), filter, keepsHistory || byAmount);
  }

  /**
   * Visits as many of the account's records as one page may read. Returns the next cursor, or null.
   */
  String scan(AccountView account, HistoryFilter filter, TransferScan.Visitor visitor) {
    SettledRecords ahead = new SettledRecords(records.readAhead(recordCount.getAsLong()));
    HistoryWalk walk = new HistoryWalk(ahead, account.idHigh(), account.idLow());
    return cursor(walk.visit(start(account, filter), filter, true, visitor));
  }

  /** The account's newest debits since a time, as far back as one scan reaches. */
  DebitRecords debits(AccountView account, long fromTimestamp, int limit) {
    HistoryWalk walk = new HistoryWalk(records, account.idHigh(), account.idLow());
    HistoryFilter debits =
        new HistoryFilter(fromTimestamp, Long.MAX_VALUE, true, false, null, limit);
    HistoryWalk.Found found = walk.find(account.lastRecord(), debits, true);
    return new DebitRecords(
        found.steps().stream().map(HistoryWalk.Step::record).toList(),
        found.next() == StoredRecord.NONE
            ? fromTimestamp
            : StoredRecord.timestamp(records.effective(found.next()), 0) + 1);
  }

  static String cursor(HistoryWalk.Found found) {
    return cursor(found.next());
  }

  private static String cursor(long next) {
    return next == StoredRecord.NONE ? null : Cursors.of('h', next);
  }

  private long start(AccountView account, HistoryFilter filter) {
    if (filter.cursor() != null) {
      long number = Cursors.position('h', filter.cursor(), recordCount.getAsLong() - 1);
      if (!isOf(records.effective(number), account)) {
        throw Cursors.invalid(filter.cursor());
      }
      return number;
    }
    if (account.lastBalanceEntry() == BalanceEntry.NONE || filter.toTimestamp() == Long.MAX_VALUE) {
      return account.lastRecord();
    }
    byte[] entry = new byte[BalanceEntry.BYTES];
    long found = entryAtOrBefore(account, filter.toTimestamp(), entry);
    return found == BalanceEntry.NONE ? StoredRecord.NONE : BalanceEntry.number(entry, 0);
  }

  /**
   * Whether a record is in the account's history. A refused transfer names accounts too, but is in
   * no history, and its payee may not see it.
   */
  private static boolean isOf(byte[] record, AccountView account) {
    int type = StoredRecord.type(record, 0);
    if (type != RecordType.TRANSFER_CREATED && type != RecordType.PENDING_EXPIRED) {
      return false;
    }
    return (TransferRequest.debitAccountIdHigh(record, 0) == account.idHigh()
            && TransferRequest.debitAccountIdLow(record, 0) == account.idLow())
        || (TransferRequest.creditAccountIdHigh(record, 0) == account.idHigh()
            && TransferRequest.creditAccountIdLow(record, 0) == account.idLow());
  }

  private long entryAtOrBefore(AccountView account, long timestamp, byte[] into) {
    return BalanceEntrySearch.atOrBefore(
        balanceEntries::read, account.lastBalanceEntry(), timestamp, into);
  }

  /**
   * The four balances right after the account's last record at or before a time; if there is none,
   * with the number {@link StoredRecord#NONE} and the time of its creation.
   */
  BalanceRow balancesAt(AccountView account, long timestamp) {
    if (account.lastBalanceEntry() == BalanceEntry.NONE) {
      return new BalanceRewind(records, account).at(account.lastRecord(), timestamp);
    }
    byte[] entry = new byte[BalanceEntry.BYTES];
    return entryAtOrBefore(account, timestamp, entry) == BalanceEntry.NONE
        ? new BalanceRow(StoredRecord.NONE, account.timestamp(), 0, 0, 0, 0)
        : row(entry);
  }

  /** Whether the account was closed right after one of its records. */
  boolean closedAfter(AccountView account, long number) {
    return new ClosingWalk(records, account).closedAfter(number);
  }

  private static BalanceRow row(byte[] entry) {
    return new BalanceRow(
        BalanceEntry.number(entry, 0),
        BalanceEntry.timestamp(entry, 0),
        BalanceEntry.debitsPending(entry, 0),
        BalanceEntry.debitsPosted(entry, 0),
        BalanceEntry.creditsPending(entry, 0),
        BalanceEntry.creditsPosted(entry, 0));
  }

  /**
   * The entry in a cursor, if it belongs to the account: entries of all accounts are numbered
   * together.
   */
  private long pageAt(AccountView account, String cursor) {
    long number = Cursors.position('b', cursor, balanceEntries.count() - 1);
    byte[] entry = new byte[BalanceEntry.BYTES];
    balanceEntries.read(number, entry, 0);
    if (entryAtOrBefore(account, BalanceEntry.timestamp(entry, 0), entry) != number) {
      throw Cursors.invalid(cursor);
    }
    return number;
  }

  /** A page of stored balances, newest first. */
  Page<BalanceRow> balances(AccountView account, HistoryFilter filter) {
    if ((account.flags() & AccountFlags.HISTORY) == 0) {
      throw ProtocolError.HISTORY_NOT_KEPT.error(
          "the account was created without the flag history, so its past balances are not recorded");
    }
    HistoryWalk walk = new HistoryWalk(records, account.idHigh(), account.idLow());
    byte[] entry = new byte[BalanceEntry.BYTES];
    long number =
        filter.cursor() == null
            ? entryAtOrBefore(account, filter.toTimestamp(), entry)
            : pageAt(account, filter.cursor());
    List<BalanceRow> rows = new ArrayList<>();
    for (int looked = 0; number != BalanceEntry.NONE; looked++) {
      balanceEntries.read(number, entry, 0);
      if (BalanceEntry.timestamp(entry, 0) < filter.fromTimestamp()) {
        return new Page<>(rows, null);
      }
      boolean wanted = walk.wanted(BalanceEntry.number(entry, 0), filter);
      if (looked == HistoryWalk.STEPS_MAX || (wanted && rows.size() == filter.limit())) {
        return new Page<>(rows, Cursors.of('b', number));
      }
      if (wanted) {
        rows.add(row(entry));
      }
      number = BalanceEntry.previous(entry, 0);
    }
    return new Page<>(rows, null);
  }
}
