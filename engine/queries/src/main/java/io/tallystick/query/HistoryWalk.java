package io.tallystick.query;

import io.tallystick.base.TallystickException;
import io.tallystick.ledger.StoredRecord;
import io.tallystick.protocol.TransferRequest;
import io.tallystick.protocol.error.ProtocolError;
import io.tallystick.settlement.HistoryFilter;
import java.util.ArrayList;
import java.util.List;

/** Follows the back-pointers of an account's records, newest first. */
final class HistoryWalk {
  /**
   * Maximum number of records read for one request; without the {@code history} flag there are no
   * skip links.
   */
  static final int STEPS_MAX = 100_000;

  /** A record: its number and its bytes, including inherited fields. */
  record Step(long number, byte[] record) {}

  /** The records found, and the start of the next page ({@link StoredRecord#NONE} at the end). */
  record Found(List<Step> steps, long next) {}

  private final SettledRecords records;
  private final long idHigh;
  private final long idLow;

  HistoryWalk(SettledRecords records, long idHigh, long idLow) {
    this.records = records;
    this.idHigh = idHigh;
    this.idLow = idLow;
  }

  /**
   * Reads from {@code newest} backwards.
   *
   * @param endsEarly whether to end the page at {@link #STEPS_MAX}, so that the next one continues
   *     there
   * @throws TallystickException {@code history_not_kept} (UNPROCESSABLE) beyond {@link #STEPS_MAX}
   */
  Found find(long newest, HistoryFilter filter, boolean endsEarly) {
    List<Step> steps = new ArrayList<>();
    long next =
        visit(
            newest,
            filter,
            endsEarly,
            (number, record, at) ->
                steps.size() < filter.limit() && steps.add(new Step(number, record)));
    return new Found(steps, next);
  }

  /** The same for a visitor, which may keep the bytes. Returns the start of the next page. */
  long visit(long newest, HistoryFilter filter, boolean endsEarly, TransferScan.Visitor visitor) {
    long number = newest;
    for (int looked = 0; number != StoredRecord.NONE; looked++) {
      if (endsEarly && looked == STEPS_MAX) {
        return number;
      }
      requireNear(
          looked,
          "the query would read more than "
              + STEPS_MAX
              + " records of this account; histories that far back require an account with the flag"
              + " history");
      byte[] record = records.effective(number);
      long timestamp = StoredRecord.timestamp(record, 0);
      if (timestamp < filter.fromTimestamp()) {
        return StoredRecord.NONE;
      }
      if (timestamp <= filter.toTimestamp()
          && wanted(record, filter)
          && filter.amounts().contains(StoredRecord.actualAmount(record, 0))
          && !visitor.take(number, record, 0)) {
        return number;
      }
      number = previous(record);
    }
    return StoredRecord.NONE;
  }

  /**
   * Stops a scan that has gone too far.
   *
   * @param steps number of records read
   * @throws TallystickException {@code history_not_kept} (UNPROCESSABLE) at {@link #STEPS_MAX}
   */
  static void requireNear(int steps, String tooFar) {
    if (steps == STEPS_MAX) {
      throw ProtocolError.HISTORY_NOT_KEPT.error(tooFar);
    }
  }

  /** Whether the filter includes the account's side of a record. */
  boolean wanted(long number, HistoryFilter filter) {
    return (filter.debits() && filter.credits()) || wanted(records.effective(number), filter);
  }

  private boolean wanted(byte[] record, HistoryFilter filter) {
    return isDebit(record) ? filter.debits() : filter.credits();
  }

  /** Number of the account's previous record. */
  long previous(byte[] record) {
    return isDebit(record)
        ? StoredRecord.debitPrevious(record, 0)
        : StoredRecord.creditPrevious(record, 0);
  }

  boolean isDebit(byte[] record) {
    return TransferRequest.debitAccountIdHigh(record, 0) == idHigh
        && TransferRequest.debitAccountIdLow(record, 0) == idLow;
  }
}
