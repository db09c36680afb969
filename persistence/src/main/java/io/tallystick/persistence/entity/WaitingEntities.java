package io.tallystick.persistence.entity;

import akka.stream.alpakka.cassandra.javadsl.CassandraSession;
import com.datastax.oss.driver.api.core.cql.Row;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;

/**
 * Entities in which something is waiting: one row each, in a partition for the last day of the
 * wait. Rows expire after the longest wait, and partitions of past days are never read, so queries
 * do not slow down over time.
 */
final class WaitingEntities {
  /** Maximum number of days that a wait can extend into the future. */
  private static final int DAYS_MAX = 31;

  private static final long DAY_MS = TimeUnit.DAYS.toMillis(1);

  /** Fixed, because a node whose clock is wrong still hosts entities. */
  private static final int TTL_SECONDS = (int) TimeUnit.DAYS.toSeconds(DAYS_MAX + 2);

  private final CassandraSession session;
  private final String table;

  WaitingEntities(CassandraSession session, String keyspace) {
    this.session = session;
    this.table = keyspace + ".waiting";
  }

  /** Returns the end of the last day covered by the row, ms since 1970. */
  CompletionStage<Long> note(String group, String entity, long untilMs) {
    long day = untilMs / DAY_MS;
    long endMs = (day + 1) * DAY_MS;
    return session
        .executeWrite(
            "INSERT INTO " + table + " (group_name, day, entity) VALUES (?, ?, ?) USING TTL ?",
            group,
            day,
            entity,
            TTL_SECONDS)
        .thenApply(written -> endMs);
  }

  /** All entities whose time has not passed. */
  CompletionStage<Set<String>> of(String group, long nowMs) {
    long today = nowMs / DAY_MS;
    CompletionStage<Set<String>> all = CompletableFuture.completedStage(new HashSet<>());
    for (long day = today; day <= today + DAYS_MAX; day++) {
      all = all.thenCombine(ofDay(group, day), WaitingEntities::with);
    }
    return all;
  }

  private static Set<String> with(Set<String> all, Set<String> more) {
    all.addAll(more);
    return all;
  }

  private CompletionStage<Set<String>> ofDay(String group, long day) {
    return session
        .selectAll("SELECT entity FROM " + table + " WHERE group_name = ? AND day = ?", group, day)
        .thenApply(
            rows -> {
              Set<String> entities = new HashSet<>();
              for (Row row : rows) {
                entities.add(row.getString(0));
              }
              return entities;
            });
  }
}
