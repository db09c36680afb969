package io.tallystick.query;

import io.tallystick.ledger.RecordType;
import io.tallystick.ledger.StoredRecord;
import io.tallystick.persistence.segment.NumberRange;
import io.tallystick.protocol.TransferFlags;
import io.tallystick.protocol.TransferRequest;
import io.tallystick.settlement.Views.Page;
import io.tallystick.settlement.Views.TransferRow;
import java.util.ArrayList;
import java.util.List;

/**
 * Records of linked transfers that settled together. They follow one another in one batch, and all
 * but the last have the flag {@code linked}.
 *
 * @param first number of the first record
 * @param last number of the last record
 */
record LinkedRecords(long first, long last) {
  private static final char CURSOR = 'l';

  /** The chain that a record belongs to; the record alone if it was not linked. */
  static LinkedRecords around(long number, StoredFiles files) {
    NumberRange batch = files.store().numbersOf(files.store().heightOfNumber(number));
    long end = batch.first() + batch.count() - 1;
    SettledRecords records = files.records();
    long first = number;
    while (first > batch.first() && isLinked(records.raw(first - 1))) {
      first--;
    }
    long last = number;
    while (last < end && isLinked(records.raw(last))) {
      last++;
    }
    return new LinkedRecords(first, last);
  }

  private static boolean isLinked(byte[] record) {
    return StoredRecord.type(record, 0) == RecordType.TRANSFER_CREATED
        && (TransferRequest.flags(record, 0) & TransferFlags.LINKED) != 0;
  }

  /** The part from a cursor on; all without one. */
  LinkedRecords from(String cursor) {
    return cursor == null
        ? this
        : new LinkedRecords(Math.max(first, Cursors.position(CURSOR, cursor, last)), last);
  }

  /** The part after the first records. */
  LinkedRecords after(int count) {
    return new LinkedRecords(first + count, last);
  }

  boolean isEmpty() {
    return first > last;
  }

  /** The first records, oldest first. */
  List<HistoryWalk.Step> head(int count, SettledRecords records) {
    List<HistoryWalk.Step> steps = new ArrayList<>();
    for (long number = first; number <= last && steps.size() < count; number++) {
      steps.add(new HistoryWalk.Step(number, records.effective(number)));
    }
    return steps;
  }

  /**
   * The page of the rows that the caller may see from its cursor on. A cursor beyond the last of
   * them is refused like one beyond the chain, so that it does not reveal the chain's length.
   */
  static Page<TransferRow> page(List<TransferRow> visible, String cursor, int limit) {
    if (visible.isEmpty() && cursor != null) {
      throw Cursors.invalid(cursor);
    }
    return visible.size() > limit
        ? new Page<>(visible.subList(0, limit), Cursors.of(CURSOR, visible.get(limit).number()))
        : new Page<>(visible, null);
  }
}
