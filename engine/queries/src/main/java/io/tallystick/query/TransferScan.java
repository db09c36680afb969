package io.tallystick.query;

import io.tallystick.ledger.StoredRecord;
import io.tallystick.persistence.index.column.ColumnHits;
import io.tallystick.settlement.TransferFilter;
import io.tallystick.settlement.Views.TransferRow;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * One page of a search that must read the records themselves: sums, and conditions on the amount.
 * Reads blocks, newest first, and uses the columns to skip ranges without a match.
 *
 * <p>If the caller cannot see everything, a page covers a fixed range of record numbers. Its cursor
 * therefore reveals nothing about hidden transfers.
 */
final class TransferScan {
  static final int PAGE_BYTES = 4_096;

  /** Blocks grow while they contain matches. */
  private static final int BLOCK_RECORDS_MIN = 32;

  private static final int BLOCK_RECORDS_MAX = 2_048;

  /** Pages that one search in the columns may read. */
  private static final int SKIP_WORK_MAX = 256;

  /** Receives matching transfers, newest first, with their inherited fields. */
  @FunctionalInterface
  interface Visitor {
    /** Returns false to end the page before this transfer. The bytes are valid during the call. */
    boolean take(long number, byte[] bytes, int at);
  }

  /** Finds the owners of the records' accounts; may block. */
  @FunctionalInterface
  interface Owners {
    List<TransferRow> of(List<HistoryWalk.Step> steps);
  }

  private final TransferColumns columns;
  private final ReadAhead source;
  private final SettledRecords records;
  private final TransferFilter filter;
  private final TransferMatch match;
  private final Owners owners;
  private final byte[] block = new byte[BLOCK_RECORDS_MAX * StoredRecord.BYTES];

  /** All records from this number on are done. */
  private long below;

  private long skipWork;
  private boolean isFull;

  TransferScan(TransferColumns columns, ReadAhead source, TransferMatch match, Owners owners) {
    this.columns = columns;
    this.source = source;
    this.records = new SettledRecords(source);
    this.filter = match.filter();
    this.match = match;
    this.owners = owners;
  }

  /**
   * Visits the matches from {@code from} to below {@code end}, as far as one page reaches.
   *
   * @param workMax pages of 4 KiB to read
   * @return the highest record number of the next page; {@link StoredRecord#NONE} after the last
   */
  long run(long from, long end, int workMax, Visitor visitor) {
    boolean seesAll = filter.visible() == null;
    long lowest =
        seesAll ? from : Math.max(from, end - (long) workMax * PAGE_BYTES / StoredRecord.BYTES);
    boolean canSkip = TransferColumns.narrows(filter);
    int size = BLOCK_RECORDS_MIN;
    below = end;
    while (below > lowest && !isFull && (!seesAll || source.pagesRead() + skipWork < workMax)) {
      if (read((int) Math.min(size, below - lowest), visitor) || !canSkip) {
        size = Math.min(size * 2, BLOCK_RECORDS_MAX);
      } else if (below > lowest) {
        skip(lowest);
        size = BLOCK_RECORDS_MIN;
      }
    }
    return below > from ? below - 1 : StoredRecord.NONE;
  }

  private void skip(long lowest) {
    ColumnHits hits = columns.find(filter, lowest, below, 1, SKIP_WORK_MAX);
    long next =
        hits.numbers().length > 0 ? hits.numbers()[0] + 1 : Math.max(lowest, hits.nextBelow());
    skipWork += Math.min(SKIP_WORK_MAX, ReadAhead.pages(below - next));
    below = next;
  }

  /** Reads the next block. Returns whether the columns would have found one of its records. */
  private boolean read(int count, Visitor visitor) {
    long first = below - count;
    records.effective(first, count, block, 0);
    below = first;
    boolean found = false;
    List<HistoryWalk.Step> unchecked = new ArrayList<>();
    for (int i = count - 1; i >= 0 && !isFull; i--) {
      int at = i * StoredRecord.BYTES;
      if (!match.inColumns(block, at)) {
        continue;
      }
      found = true;
      if (!match.beyondColumns(first + i, block, at)) {
        continue;
      }
      if (filter.visible() == null) {
        offer(visitor, first + i, block, at);
      } else {
        unchecked.add(
            new HistoryWalk.Step(
                first + i, Arrays.copyOfRange(block, at, at + StoredRecord.BYTES)));
      }
    }
    offerVisible(visitor, unchecked);
    return found;
  }

  private void offerVisible(Visitor visitor, List<HistoryWalk.Step> steps) {
    if (steps.isEmpty()) {
      return;
    }
    for (TransferRow row : owners.of(steps)) {
      if (!isFull && filter.visible().test(row)) {
        offer(visitor, row.number(), row.record(), 0);
      }
    }
  }

  private void offer(Visitor visitor, long number, byte[] bytes, int at) {
    if (!visitor.take(number, bytes, at)) {
      isFull = true;
      below = number + 1;
    }
  }
}
