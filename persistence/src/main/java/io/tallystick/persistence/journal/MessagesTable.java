package io.tallystick.persistence.journal;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.cql.AsyncResultSet;
import com.datastax.oss.driver.api.core.cql.BoundStatement;
import com.datastax.oss.driver.api.core.cql.PreparedStatement;
import com.datastax.oss.driver.api.core.cql.Row;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import com.datastax.oss.driver.api.core.uuid.Uuids;
import io.tallystick.persistence.error.PersistenceError;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;

/**
 * The plugin's table of events. It is read and, to fill gaps, written in the plugin's row format
 * (akka-persistence-cassandra 1.1): partition {@code (sequence number - 1) / 100}, clustered by
 * sequence number and time; {@code timebucket} is the hour of the time, in milliseconds since 1970.
 */
final class MessagesTable {
  /** Rows per page; each has about a megabyte. */
  static final int PAGE_ROWS = 8;

  private static final long BUCKET_MS = TimeUnit.HOURS.toMillis(1);

  private final CqlSession session;
  private final String table;
  private final UUID writer = UUID.randomUUID();
  private final PreparedStatement numbers;
  private final PreparedStatement first;
  private final PreparedStatement unit;
  private final PreparedStatement partition;
  private final PreparedStatement insert;
  private final PreparedStatement delete;

  MessagesTable(CqlSession session, String keyspace) {
    this.session = session;
    this.table = keyspace + ".messages";
    String where = " FROM " + table + " WHERE persistence_id = ? AND partition_nr = ?";
    String event = "SELECT sequence_nr, ser_id, ser_manifest, event";
    numbers = session.prepare("SELECT sequence_nr" + where);
    first = session.prepare(event + where + " LIMIT 1");
    unit = session.prepare(event + where + " AND sequence_nr = ?");
    partition = session.prepare(event + where + " AND sequence_nr >= ?");
    insert =
        session.prepare(
            "INSERT INTO "
                + table
                + " (persistence_id, partition_nr, sequence_nr, timestamp, timebucket,"
                + " writer_uuid, ser_id, ser_manifest, event_manifest, event)"
                + " VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?)");
    delete =
        session.prepare(
            "DELETE FROM "
                + table
                + " WHERE persistence_id = ? AND partition_nr = ? AND sequence_nr = ?");
  }

  /** The partition of a unit. Since no write crosses partitions, it depends only on the number. */
  static long partitionOf(long unitNumber) {
    return (unitNumber - 1) / JournalSettings.UNITS_PER_PARTITION;
  }

  static long firstUnitOf(long partition) {
    return partition * JournalSettings.UNITS_PER_PARTITION + 1;
  }

  /** The unit numbers of a partition's rows, ascending; a unit written twice appears twice. */
  List<Long> numbers(String persistenceId, long partitionNumber) {
    List<Long> found = new ArrayList<>();
    for (Row row : session.execute(numbers.bind(persistenceId, partitionNumber))) {
      found.add(row.getLong(0));
    }
    return found;
  }

  boolean isEmpty(String persistenceId, long partitionNumber) {
    BoundStatement select = numbers.bind(persistenceId, partitionNumber).setPageSize(1);
    return session.execute(select).one() == null;
  }

  /**
   * The last partition before an empty one, or -1; found by exponential and binary search. May stop
   * early if a whole partition is missing.
   */
  long lastPartitionBeforeGap(String persistenceId) {
    long low = -1;
    long high = 0;
    while (!isEmpty(persistenceId, high)) {
      low = high;
      high = 2 * high + 1;
    }
    while (high - low > 1) {
      long middle = low + (high - low) / 2;
      if (isEmpty(persistenceId, middle)) {
        high = middle;
      } else {
        low = middle;
      }
    }
    return low;
  }

  Optional<JournalUnit> firstOf(String persistenceId, long partitionNumber) {
    return Optional.ofNullable(session.execute(first.bind(persistenceId, partitionNumber)).one())
        .map(MessagesTable::decode);
  }

  List<JournalUnit> all(String persistenceId, long number) {
    List<JournalUnit> found = new ArrayList<>();
    for (Row row :
        session.execute(
            unit.bind(persistenceId, partitionOf(number), number).setPageSize(PAGE_ROWS))) {
      found.add(decode(row));
    }
    return found;
  }

  /** One unit; if there are equal duplicates, the oldest. */
  Optional<JournalUnit> unit(String persistenceId, long number) {
    return Optional.ofNullable(
            session.execute(unit.bind(persistenceId, partitionOf(number), number)).one())
        .map(MessagesTable::decode);
  }

  /** A partition's rows, starting with a unit, page by page. */
  CompletionStage<AsyncResultSet> rows(String persistenceId, long partitionNumber, long fromUnit) {
    return session.executeAsync(
        partition.bind(persistenceId, partitionNumber, fromUnit).setPageSize(PAGE_ROWS));
  }

  /**
   * The number of the last partition that is not empty, or -1. It scans all partition keys of the
   * table, so use it only at the end of a rebuild or verification.
   */
  long lastPartition(String persistenceId) {
    long last = -1;
    for (Row row :
        session.execute(
            SimpleStatement.newInstance(
                "SELECT DISTINCT persistence_id, partition_nr FROM " + table))) {
      if (persistenceId.equals(row.getString(0))) {
        last = Math.max(last, row.getLong(1));
      }
    }
    return last;
  }

  void delete(String persistenceId, long number) {
    session.execute(delete.bind(persistenceId, partitionOf(number), number));
  }

  /** Writes a unit in the plugin's format. */
  void insert(String persistenceId, JournalUnit missing) {
    UUID time = Uuids.timeBased();
    long bucket = Uuids.unixTimestamp(time) / BUCKET_MS * BUCKET_MS;
    session.execute(
        insert.bind(
            persistenceId,
            partitionOf(missing.number()),
            missing.number(),
            time,
            Long.toString(bucket),
            writer.toString(),
            JournalUnitSerializer.IDENTIFIER,
            JournalUnitSerializer.MANIFEST,
            "",
            ByteBuffer.wrap(JournalUnitCodec.encode(missing))));
  }

  /** The unit in a row of {@code sequence_nr, ser_id, ser_manifest, event}. */
  static JournalUnit decode(Row row) {
    long number = row.getLong(0);
    ByteBuffer event = row.getByteBuffer(3);
    if (row.getInt(1) != JournalUnitSerializer.IDENTIFIER
        || !JournalUnitSerializer.MANIFEST.equals(row.getString(2))
        || event == null) {
      throw PersistenceError.JOURNAL_FOREIGN_EVENT.error(
          "Event " + number + " of the journal in Cassandra was not written by a journal writer");
    }
    byte[] bytes = new byte[event.remaining()];
    event.get(bytes);
    JournalUnit decoded = JournalUnitCodec.decode(bytes);
    if (decoded.number() != number) {
      throw PersistenceError.JOURNAL_BROKEN.error(
          "Event " + number + " of the journal in Cassandra contains unit " + decoded);
    }
    return decoded;
  }
}
