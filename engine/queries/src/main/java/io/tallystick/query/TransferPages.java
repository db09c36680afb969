package io.tallystick.query;

import io.tallystick.ledger.StoredRecord;
import io.tallystick.persistence.index.column.ColumnHits;
import io.tallystick.persistence.index.column.ColumnQuery;
import io.tallystick.settlement.HistoryFilter;
import io.tallystick.settlement.TransferFilter;
import io.tallystick.settlement.Views.Page;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.function.LongToIntFunction;
import java.util.function.Supplier;

/**
 * Searches transfers by user data, code, ledger, submitter and time, newest first, in the local
 * files. For read threads.
 *
 * <p>A cursor is the highest record number that the next page may contain. Numbers never change, so
 * it stays valid when columns or records are added.
 */
final class TransferPages {
  /**
   * Approximate maximum number of 4 KiB pages read for one page of transfers, which then ends early
   * with a cursor.
   */
  static final int WORK_MAX = ColumnQuery.WORK_MAX;

  private static final int NO_MORE = -1;

  /** The records of a page, and the start of the next page, or -1. */
  record Found(List<HistoryWalk.Step> steps, long next) {}

  /** The record numbers from {@code from} to below {@code below}. */
  record Span(long from, long below) {}

  private final TransferColumns columns;
  private final SettledRecords records;
  private final LongSupplier recordCount;
  private final Supplier<LongToIntFunction> keys;
  private final int workMax;

  /**
   * @param keys supplies, for one search, the submitting key's number by record number
   */
  TransferPages(
      TransferColumns columns,
      SettledRecords records,
      LongSupplier recordCount,
      Supplier<LongToIntFunction> keys) {
    this(columns, records, recordCount, keys, WORK_MAX);
  }

  TransferPages(
      TransferColumns columns,
      SettledRecords records,
      LongSupplier recordCount,
      Supplier<LongToIntFunction> keys,
      int workMax) {
    this.columns = columns;
    this.records = records;
    this.recordCount = recordCount;
    this.keys = keys;
    this.workMax = workMax;
  }

  Found find(TransferFilter filter) {
    return find(filter, span(filter));
  }

  /** The records that the filter's times and cursor leave. */
  Span span(TransferFilter filter) {
    return span(filter.fromTimestamp(), filter.toTimestamp(), filter.cursor());
  }

  Span span(HistoryFilter range) {
    return span(range.fromTimestamp(), range.toTimestamp(), range.cursor());
  }

  private Span span(long fromTimestamp, long toTimestamp, String cursor) {
    long count = recordCount.getAsLong();
    return new Span(
        columns.firstNumberAtOrAfter(fromTimestamp, count), end(toTimestamp, cursor, count));
  }

  /** A page within a span, which replaces the filter's times and cursor. */
  Found find(TransferFilter filter, Span span) {
    // One more than requested, to decide whether the page has a cursor.
    ColumnHits hits = find(filter, span.from(), span.below(), filter.limit() + 1);
    int rows = Math.min(hits.numbers().length, filter.limit());
    List<HistoryWalk.Step> steps = new ArrayList<>(rows);
    for (int i = 0; i < rows; i++) {
      steps.add(new HistoryWalk.Step(hits.numbers()[i], records.effective(hits.numbers()[i])));
    }
    return new Found(steps, next(hits, rows));
  }

  /** A page of the transfers that the caller may see, for a filter with amounts. */
  Page<HistoryWalk.Step> findByAmount(TransferFilter filter, TransferScan.Owners owners) {
    List<HistoryWalk.Step> steps = new ArrayList<>();
    String cursor =
        scan(
            filter,
            owners,
            (number, bytes, at) ->
                steps.size() < filter.limit()
                    && steps.add(
                        new HistoryWalk.Step(
                            number, Arrays.copyOfRange(bytes, at, at + StoredRecord.BYTES))));
    return new Page<>(steps, cursor);
  }

  /** Visits one page of the transfers that the caller may see. Returns the next cursor, or null. */
  String scan(TransferFilter filter, TransferScan.Owners owners, TransferScan.Visitor visitor) {
    long count = recordCount.getAsLong();
    long next =
        new TransferScan(
                columns, records.readAhead(count), new TransferMatch(filter, keys.get()), owners)
            .run(
                columns.firstNumberAtOrAfter(filter.fromTimestamp(), count),
                end(filter.toTimestamp(), filter.cursor(), count),
                workMax,
                visitor);
    return next == StoredRecord.NONE ? null : cursor(next);
  }

  /** The number after the newest record that the page may contain. */
  private long end(long toTimestamp, String cursor, long count) {
    long below = endOf(toTimestamp, count);
    return cursor == null ? below : Math.min(below, Cursors.position('t', cursor, count - 1) + 1);
  }

  private ColumnHits find(TransferFilter filter, long from, long below, int limit) {
    KeySearch.Find all = (next, rows) -> columns.find(filter, from, next, rows, workMax);
    return filter.key() == null
        ? all.find(below, limit)
        : KeySearch.find(filter.key(), keys.get(), all, below, limit);
  }

  private static long next(ColumnHits hits, int rows) {
    if (hits.numbers().length > rows) {
      return hits.numbers()[rows];
    }
    return hits.nextBelow() == ColumnHits.END ? NO_MORE : hits.nextBelow() - 1;
  }

  /** The number after the last record at or before a time. */
  private long endOf(long timestamp, long count) {
    return timestamp == Long.MAX_VALUE ? count : columns.firstNumberAtOrAfter(timestamp + 1, count);
  }

  static String cursor(Found found) {
    return found.next() == NO_MORE ? null : cursor(found.next());
  }

  /** The cursor of a page that starts with a record. */
  static String cursor(long number) {
    return Cursors.of('t', number);
  }
}
