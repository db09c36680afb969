package io.tallystick.persistence.journal;

import com.datastax.oss.driver.api.core.cql.AsyncResultSet;
import com.datastax.oss.driver.api.core.cql.Row;
import io.tallystick.base.Checks;
import io.tallystick.persistence.error.PersistenceError;
import java.util.Iterator;
import java.util.NoSuchElementException;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;

/**
 * Returns the units in order, each once. Drops equal duplicates; fails on different ones, gaps, and
 * units that do not continue the previous one. Holds one page and prefetches the next, about 16 MB
 * in total. Not thread-safe.
 */
public final class JournalCursor implements Iterator<JournalUnit> {
  private final MessagesTable table;
  private final String persistenceId;
  private final long fromHeight;

  /** The last unit that was read and continues the previous one. */
  private JournalPosition position;

  /** The last unit that was returned, or skipped because of the requested height. */
  private JournalPosition returned;

  /** The partition being read. */
  private long partition;

  /** Unread rows of the current page. */
  private Iterator<Row> page;

  /** The next page, already requested; null at the end of a partition. */
  private CompletionStage<AsyncResultSet> nextPage;

  /** Whether the partition has had any rows; an empty partition ends the journal. */
  private boolean partitionHadRows;

  /** The unit that {@link #next} will return; null until it has been read. */
  private JournalUnit next;

  /** Number of the last row read; {@link Long#MAX_VALUE} if none. */
  private long rowNumber = Long.MAX_VALUE;

  private boolean ended;

  JournalCursor(MessagesTable table, String persistenceId, JournalPosition start, long fromHeight) {
    this.table = table;
    this.persistenceId = persistenceId;
    this.position = start;
    this.returned = start;
    this.fromHeight = fromHeight;
    this.partition = MessagesTable.partitionOf(start.unit() + 1);
    this.nextPage = table.rows(persistenceId, partition, start.unit() + 1);
    takePage();
  }

  /** The position after all units returned or skipped so far. */
  public JournalPosition returned() {
    return returned;
  }

  /**
   * Number of the unit that {@link #hasNext} looked at last: after an error, the missing, damaged
   * or different one; at the end, the one that would come next.
   */
  public long dueUnit() {
    return Math.min(rowNumber, position.unit() + 1);
  }

  @Override
  public boolean hasNext() {
    while (next == null && !ended) {
      JournalUnit unit = read();
      if (unit == null) {
        ended = true;
      } else {
        JournalPosition after = position.advance(unit);
        boolean fresh = after.unit() > position.unit();
        position = after;
        next = fresh && unit.lastHeight() >= fromHeight ? unit : null;
        returned = next == null ? position : returned;
      }
    }
    return next != null;
  }

  @Override
  public JournalUnit next() {
    if (!hasNext()) {
      throw new NoSuchElementException("The journal ends at " + position);
    }
    JournalUnit unit = next;
    next = null;
    returned = position;
    return unit;
  }

  /** The next stored unit, or null at the end. */
  private JournalUnit read() {
    rowNumber = Long.MAX_VALUE;
    while (!page.hasNext()) {
      if (nextPage == null) {
        if (!partitionHadRows) {
          checkNothingBehind();
          return null;
        }
        partition++;
        partitionHadRows = false;
        nextPage = table.rows(persistenceId, partition, MessagesTable.firstUnitOf(partition));
      }
      takePage();
    }
    Row row = page.next();
    rowNumber = row.getLong(0);
    return MessagesTable.decode(row);
  }

  private void takePage() {
    AsyncResultSet rows = await(nextPage);
    page = rows.currentPage().iterator();
    partitionHadRows |= page.hasNext();
    nextPage = rows.hasMorePages() ? rows.fetchNextPage() : null;
  }

  private static AsyncResultSet await(CompletionStage<AsyncResultSet> stage) {
    try {
      return stage.toCompletableFuture().join();
    } catch (CompletionException e) {
      throw e.getCause() instanceof RuntimeException cause ? cause : e;
    }
  }

  /** An empty partition only ends the journal if all later ones are empty too. */
  private void checkNothingBehind() {
    long last = table.lastPartition(persistenceId);
    if (last > partition) {
      throw PersistenceError.JOURNAL_HOLE.error(
          "Units after "
              + position
              + " are missing from "
              + persistenceId
              + " in Cassandra, but later ones exist, from unit "
              + MessagesTable.firstUnitOf(last)
              + " on");
    }
  }

  /** Returns the next unit without consuming it. */
  JournalUnit peek() {
    Checks.that(hasNext(), "a unit is left");
    return next;
  }
}
