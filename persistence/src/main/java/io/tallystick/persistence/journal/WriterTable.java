package io.tallystick.persistence.journal;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.cql.BoundStatement;
import com.datastax.oss.driver.api.core.cql.PreparedStatement;
import com.datastax.oss.driver.api.core.cql.Row;
import io.tallystick.base.Checks;
import java.nio.ByteBuffer;
import java.util.Optional;

/**
 * The table {@code journal_writer}: one {@link WriterRow} for each epoch's journal. It is only
 * changed by lightweight transactions, so that one of two competing writers fails. Driver
 * exceptions are passed on.
 */
final class WriterTable {
  private final CqlSession session;
  private final PreparedStatement select;
  private final PreparedStatement insert;
  private final PreparedStatement replace;

  /** The tables must already exist in the keyspace. */
  WriterTable(CqlSession session, String keyspace) {
    this.session = session;
    String table = keyspace + ".journal_writer";
    select =
        session.prepare(
            "SELECT writer, place, beat, announced_by, unit, height, hash FROM "
                + table
                + " WHERE persistence_id = ?");
    insert =
        session.prepare(
            "INSERT INTO "
                + table
                + " (writer, place, beat, announced_by, unit, height, hash, persistence_id)"
                + " VALUES (?, ?, ?, ?, ?, ?, ?, ?) IF NOT EXISTS");
    replace =
        session.prepare(
            "UPDATE "
                + table
                + " SET writer = ?, place = ?, beat = ?, announced_by = ?, unit = ?, height = ?,"
                + " hash = ?"
                + " WHERE persistence_id = ? IF writer = ? AND beat = ?");
  }

  /** The row after the last acknowledged change. */
  Optional<WriterRow> find(String persistenceId) {
    // A serial read also completes an interrupted change.
    BoundStatement bound =
        select.bind(persistenceId).setConsistencyLevel(Consistency.of(session).serial());
    return Optional.ofNullable(session.execute(bound).one()).map(WriterTable::decode);
  }

  private static WriterRow decode(Row row) {
    ByteBuffer hash = row.getByteBuffer("hash");
    Checks.that(hash != null, "a writer's row has a hash");
    byte[] bytes = new byte[hash.remaining()];
    hash.get(bytes);
    return new WriterRow(
        row.getUuid("writer"),
        row.getString("place"),
        row.getLong("beat"),
        row.getString("announced_by"),
        new JournalPosition(row.getLong("unit"), row.getLong("height"), bytes));
  }

  /** Inserts the first row; returns whether it is now stored. */
  boolean insert(String persistenceId, WriterRow first) {
    return applied(persistenceId, first, insert.bind(values(persistenceId, first)));
  }

  /** Replaces a row; returns whether the new one is now stored. */
  boolean replace(String persistenceId, WriterRow last, WriterRow next) {
    Object[] values = values(persistenceId, next);
    Object[] all = java.util.Arrays.copyOf(values, values.length + 2);
    all[values.length] = last.writer();
    all[values.length + 1] = last.beat();
    return applied(persistenceId, next, replace.bind(all));
  }

  private static Object[] values(String persistenceId, WriterRow row) {
    return new Object[] {
      row.writer(),
      row.place(),
      row.beat(),
      row.announcedBy(),
      row.announced().unit(),
      row.announced().height(),
      ByteBuffer.wrap(row.announced().hash()),
      persistenceId
    };
  }

  private boolean applied(String persistenceId, WriterRow wanted, BoundStatement change) {
    return LightweightTransaction.apply(
        change,
        once -> session.execute(once).wasApplied(),
        () -> find(persistenceId).filter(wanted::equals).isPresent());
  }
}
