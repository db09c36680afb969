package io.tallystick.persistence.journal;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.cql.Row;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import io.tallystick.base.Checks;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * The table {@code group_history} (group name, epoch → group id, restored height, restored hash),
 * which lists the existing histories. It is only written with {@code IF NOT EXISTS}: if two nodes
 * create or rebuild a group at the same time, one of them fails. Driver exceptions are passed on.
 */
public final class HistoryTable {
  private final CqlSession session;
  private final String table;

  /** The tables must already exist in the keyspace. */
  public HistoryTable(CqlSession session, String keyspace) {
    this.session = session;
    this.table = keyspace + ".group_history";
  }

  /** All epochs of a group, oldest first. Sees every acknowledged insert. */
  public List<HistoryRow> rows(String groupName) {
    List<HistoryRow> rows = new ArrayList<>();
    // A serial read also completes an interrupted insert.
    SimpleStatement select =
        SimpleStatement.newInstance(
                "SELECT epoch, group_id, restored_height, restored_hash FROM "
                    + table
                    + " WHERE group_name = ? ORDER BY epoch",
                groupName)
            .setConsistencyLevel(Consistency.of(session).serial());
    for (Row row : session.execute(select)) {
      ByteBuffer hash = row.getByteBuffer("restored_hash");
      Checks.that(hash != null, "a history row has a restored hash");
      byte[] bytes = new byte[hash.remaining()];
      hash.get(bytes);
      rows.add(
          new HistoryRow(
              groupName,
              row.getLong("epoch"),
              row.getUuid("group_id"),
              row.getLong("restored_height"),
              bytes));
    }
    return rows;
  }

  /**
   * Inserts the row unless one with its name and epoch exists. If the outcome is unknown, reads it
   * back.
   *
   * @return whether the stored row is this one
   */
  public boolean insertIfAbsent(HistoryRow row) {
    SimpleStatement insert =
        SimpleStatement.newInstance(
            "INSERT INTO "
                + table
                + " (group_name, epoch, group_id, restored_height, restored_hash)"
                + " VALUES (?, ?, ?, ?, ?) IF NOT EXISTS",
            row.groupName(),
            row.epoch(),
            row.groupId(),
            row.restoredHeight(),
            ByteBuffer.wrap(row.restoredHash()));
    return LightweightTransaction.apply(
        insert,
        once -> session.execute(once).wasApplied(),
        () -> rows(row.groupName()).contains(row));
  }

  /** Compares the table with a node's own history. */
  public HistoryVerdict judge(HistoryRow own) {
    return HistoryVerdict.of(rows(own.groupName()), own);
  }

  /**
   * Inserts this history if the table lacks it, and fails if the table has a different one.
   *
   * @throws io.tallystick.base.TallystickException {@code history_other_group}, {@code
   *     history_newer_epoch}, {@code history_other_restore}
   */
  public void claim(HistoryRow own) {
    List<HistoryRow> rows = rows(own.groupName());
    HistoryVerdict verdict = HistoryVerdict.of(rows, own);
    verdict.check(rows, own);
    if (verdict == HistoryVerdict.ABSENT && !insertIfAbsent(own)) {
      List<HistoryRow> now = rows(own.groupName());
      HistoryVerdict.of(now, own).check(now, own);
    }
  }
}
