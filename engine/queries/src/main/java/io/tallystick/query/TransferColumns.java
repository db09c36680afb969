package io.tallystick.query;

import io.tallystick.ledger.RecordType;
import io.tallystick.ledger.StoredRecord;
import io.tallystick.persistence.file.FileAccess;
import io.tallystick.persistence.index.column.ColumnField;
import io.tallystick.persistence.index.column.ColumnHits;
import io.tallystick.persistence.index.column.ColumnHost;
import io.tallystick.persistence.index.column.ColumnMatch;
import io.tallystick.persistence.index.column.ColumnQuery;
import io.tallystick.persistence.index.column.ColumnSettings;
import io.tallystick.persistence.index.column.ColumnStore;
import io.tallystick.persistence.index.column.RecordSource;
import io.tallystick.persistence.segment.SealedBatchStore;
import io.tallystick.protocol.TransferRequest;
import io.tallystick.settlement.TransferFilter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Searches created transfers by user data, code, ledger and submitter, using sorted columns. Posts
 * and voids have their inherited values.
 */
public final class TransferColumns implements AutoCloseable {
  private static final int DUTY_PERCENT = 25;

  /** Short, so that a full range is still among the store's recent records when it is read. */
  private static final int LOOK_MS = 100;

  private static final int REST_MS = 30_000;

  private static final int USER_DATA_128 = 0;
  private static final int USER_DATA_64 = 1;
  private static final int USER_DATA_32 = 2;
  private static final int CODE = 3;
  private static final int LEDGER = 4;
  private static final int SUBMITTER = 5;
  private static final List<ColumnField> FIELDS =
      List.of(
          new ColumnField("user-data-128", TransferRequest.USER_DATA_128, 16, true),
          new ColumnField("user-data-64", TransferRequest.USER_DATA_64, 8, true),
          new ColumnField("user-data-32", TransferRequest.USER_DATA_32, 4, true),
          new ColumnField("code", TransferRequest.CODE, 2, false),
          new ColumnField("ledger", TransferRequest.LEDGER, 4, false),
          new ColumnField("submitter", StoredRecord.SUBMITTER, 2, true));

  private final ColumnStore columns;

  private TransferColumns(ColumnStore columns) {
    this.columns = columns;
  }

  /**
   * Opens the columns of a folder; they are created and repaired in the background.
   *
   * @param store the sealed batches, read-only
   * @param stretchRecords number of records sorted together, {@code store.column-records}
   */
  public static TransferColumns open(
      Path folder, SealedBatchStore store, int stretchRecords, ColumnHost host, FileAccess files) {
    return open(folder, BlockRoots.records(store)::read, stretchRecords, LOOK_MS, host, files);
  }

  static TransferColumns open(
      Path folder,
      RecordSource records,
      int stretchRecords,
      int lookMs,
      ColumnHost host,
      FileAccess files) {
    ColumnSettings settings =
        new ColumnSettings(
            StoredRecord.BYTES,
            FIELDS,
            TransferRequest.TIMESTAMP,
            (bytes, at) -> StoredRecord.type(bytes, at) == RecordType.TRANSFER_CREATED,
            stretchRecords,
            DUTY_PERCENT,
            lookMs,
            REST_MS);
    SettledRecords settled = new SettledRecords(records);
    return new TransferColumns(ColumnStore.open(folder, settings, settled::effective, host, files));
  }

  /**
   * Transfers that match the filter's values, newest first; its key, amounts, times, cursor and
   * limit are ignored.
   *
   * @param from lowest record number, inclusive
   * @param below highest record number, exclusive
   * @param limit maximum number of results
   * @param workMax approximate number of 4 KiB pages to read; see {@link ColumnQuery#WORK_MAX}
   */
  ColumnHits find(TransferFilter filter, long from, long below, int limit, int workMax) {
    return columns.find(new ColumnQuery(matches(filter), from, below, limit, workMax));
  }

  /** Whether the filter has a condition for which there are columns. */
  static boolean narrows(TransferFilter filter) {
    return !matches(filter).isEmpty();
  }

  private static List<ColumnMatch> matches(TransferFilter filter) {
    List<ColumnMatch> matches = new ArrayList<>();
    if (filter.userData128() != null) {
      matches.add(new ColumnMatch(USER_DATA_128, filter.userData128()[0], filter.userData128()[1]));
    }
    if (filter.userData64() != null) {
      matches.add(new ColumnMatch(USER_DATA_64, 0, filter.userData64()));
    }
    if (filter.userData32() != null) {
      matches.add(new ColumnMatch(USER_DATA_32, 0, Integer.toUnsignedLong(filter.userData32())));
    }
    if (filter.code() != null) {
      matches.add(new ColumnMatch(CODE, 0, filter.code()));
    }
    if (filter.ledger() != null) {
      matches.add(new ColumnMatch(LEDGER, 0, Integer.toUnsignedLong(filter.ledger())));
    }
    if (filter.submitter() != null) {
      matches.add(new ColumnMatch(SUBMITTER, 0, filter.submitter()));
    }
    return matches;
  }

  /**
   * The lowest record number below {@code below} at or after {@code timestamp}; {@code below} if
   * there is none.
   */
  long firstNumberAtOrAfter(long timestamp, long below) {
    return timestamp <= 0 ? 0 : columns.firstNumberAtOrAfter(timestamp, 0, below);
  }

  /** Records below this number have columns; for metrics. */
  public long recordsWithColumns() {
    return columns.recordsWithColumns();
  }

  /** Stops the background work, even if unfinished. */
  @Override
  public void close() {
    columns.close();
  }
}
