package io.tallystick.persistence.entity;

import akka.stream.alpakka.cassandra.javadsl.CassandraSession;
import com.datastax.oss.driver.api.core.cql.AsyncResultSet;
import com.datastax.oss.driver.api.core.cql.Row;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import com.datastax.oss.driver.api.core.data.ByteUtils;
import io.tallystick.persistence.journal.Consistency;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletionStage;

/**
 * The right to append to an entity, kept in its row of the table {@code entity_writer}.
 *
 * <p>The plugin's writes are unconditional, so a writer first announces each event in that row, by
 * a lightweight transaction that fails once a successor has taken over. The successor stores an
 * announced event that the journal lacks. However long a writer is paused, its event is therefore
 * either refused or known to its successor.
 */
final class EntityWriter {
  private final CassandraSession session;
  private final String table;
  private final String entity;
  private final UUID writer = UUID.randomUUID();

  /** The newest announcement; the event may not be in the journal yet. */
  record Announced(long sequenceNr, byte[] event) {}

  EntityWriter(CassandraSession session, String keyspace, String entity) {
    this.session = session;
    this.table = keyspace + ".entity_writer";
    this.entity = entity;
  }

  /** Replaces any earlier writer. The journal must be read afterwards. */
  CompletionStage<Optional<Announced>> takeOver() {
    // The condition always holds; it orders the change with the announcements.
    return execute(
            "UPDATE " + table + " SET writer = ? WHERE persistence_id = ? IF writer != ?",
            writer,
            entity,
            writer)
        .thenCompose(
            taken ->
                execute(
                    "SELECT sequence_nr, event FROM " + table + " WHERE persistence_id = ?",
                    entity))
        .thenApply(rows -> announced(rows.one()));
  }

  private static Optional<Announced> announced(Row row) {
    return row == null || row.isNull("event")
        ? Optional.empty()
        : Optional.of(
            new Announced(
                row.getLong("sequence_nr"), ByteUtils.getArray(row.getByteBuffer("event"))));
  }

  /** Returns whether the event may be written; false if a successor has taken over. */
  CompletionStage<Boolean> announce(long sequenceNr, byte[] event) {
    return execute(
            "UPDATE "
                + table
                + " SET sequence_nr = ?, event = ? WHERE persistence_id = ? IF writer = ?",
            sequenceNr,
            ByteBuffer.wrap(event),
            entity,
            writer)
        .thenApply(AsyncResultSet::wasApplied);
  }

  private CompletionStage<AsyncResultSet> execute(String statement, Object... values) {
    SimpleStatement once = SimpleStatement.newInstance(statement, values).setIdempotent(false);
    return session
        .underlying()
        .thenCompose(
            driver ->
                driver.executeAsync(once.setConsistencyLevel(Consistency.of(driver).quorum())));
  }
}
