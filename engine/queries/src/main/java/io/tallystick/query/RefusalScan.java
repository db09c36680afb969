package io.tallystick.query;

import io.tallystick.ledger.RecordType;
import io.tallystick.ledger.StoredRecord;
import io.tallystick.persistence.index.column.RecordSource;
import io.tallystick.protocol.Id;
import io.tallystick.protocol.TransferRequest;
import io.tallystick.settlement.RefusalFilter;
import io.tallystick.settlement.Views.Page;
import io.tallystick.settlement.Views.RefusalPage;
import io.tallystick.settlement.Views.TransferRow;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;

/**
 * Finds refused transfers, newest first. They are in no column and in no account's history, so it
 * reads the records themselves. For the scan thread.
 *
 * <p>A page ends after its last row or after a fixed number of records, so its cursor reveals
 * nothing about refusals that the caller may not see.
 */
final class RefusalScan {
  /** 22 MiB. */
  static final int RECORDS_MAX = 1 << 17;

  private static final int BLOCK_RECORDS = 2_048;

  private final RecordSource records;
  private final Function<List<HistoryWalk.Step>, List<TransferRow>> complete;
  private final int recordsMax;

  /**
   * @param complete adds names and owners; may block
   * @param recordsMax records that one page reads
   */
  RefusalScan(
      RecordSource records,
      Function<List<HistoryWalk.Step>, List<TransferRow>> complete,
      int recordsMax) {
    this.records = records;
    this.complete = complete;
    this.recordsMax = recordsMax;
  }

  RefusalPage page(RefusalFilter filter, TransferPages.Span span) {
    long lowest = Math.max(span.from(), span.below() - recordsMax);
    List<TransferRow> rows = new ArrayList<>();
    byte[] block = new byte[BLOCK_RECORDS * StoredRecord.BYTES];
    for (long below = span.below(); below > lowest; below -= BLOCK_RECORDS) {
      long first = Math.max(lowest, below - BLOCK_RECORDS);
      int count = (int) (below - first);
      records.read(first, count, block, 0);
      List<HistoryWalk.Step> refused = refused(filter, first, count, block);
      for (TransferRow row : refused.isEmpty() ? List.<TransferRow>of() : complete.apply(refused)) {
        if (filter.visible().test(row)) {
          rows.add(row);
        }
        if (rows.size() == filter.range().limit()) {
          return endingAt(row.number(), rows, filter, span);
        }
      }
    }
    return endingAt(lowest, rows, filter, span);
  }

  private static List<HistoryWalk.Step> refused(
      RefusalFilter filter, long first, int count, byte[] block) {
    List<HistoryWalk.Step> steps = new ArrayList<>();
    for (int i = count - 1; i >= 0; i--) {
      int at = i * StoredRecord.BYTES;
      if (StoredRecord.type(block, at) == RecordType.TRANSFER_REFUSED
          && filter.debitAccount().map(id -> debits(id, block, at)).orElse(true)) {
        steps.add(
            new HistoryWalk.Step(
                first + i, Arrays.copyOfRange(block, at, at + StoredRecord.BYTES)));
      }
    }
    return steps;
  }

  private static boolean debits(Id account, byte[] block, int at) {
    return TransferRequest.debitAccountIdHigh(block, at) == account.high()
        && TransferRequest.debitAccountIdLow(block, at) == account.low();
  }

  private RefusalPage endingAt(
      long number, List<TransferRow> rows, RefusalFilter filter, TransferPages.Span span) {
    if (number <= span.from()) {
      return new RefusalPage(new Page<>(rows, null), filter.range().fromTimestamp());
    }
    byte[] last = new byte[StoredRecord.BYTES];
    records.read(number, 1, last, 0);
    return new RefusalPage(
        new Page<>(rows, TransferPages.cursor(number - 1)), StoredRecord.timestamp(last, 0));
  }
}
