package io.tallystick.query;

import io.tallystick.ledger.RecordType;
import io.tallystick.ledger.StoredRecord;
import io.tallystick.persistence.segment.NumberRange;
import io.tallystick.protocol.TransferFlags;
import io.tallystick.protocol.TransferRequest;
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

  /** One page, oldest first. */
  HistoryWalk.Found page(String cursor, int limit, SettledRecords records) {
    long from = cursor == null ? first : Math.max(first, Cursors.position('l', cursor, last));
    long to = Math.min(last, from + limit - 1);
    List<HistoryWalk.Step> steps = new ArrayList<>();
    for (long number = from; number <= to; number++) {
      steps.add(new HistoryWalk.Step(number, records.effective(number)));
    }
    return new HistoryWalk.Found(steps, to == last ? StoredRecord.NONE : to + 1);
  }

  /** The cursor of a page that begins with a record; null for none. */
  static String cursor(long next) {
    return next == StoredRecord.NONE ? null : Cursors.of('l', next);
  }
}
