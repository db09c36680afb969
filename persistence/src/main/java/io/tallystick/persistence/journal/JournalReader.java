package io.tallystick.persistence.journal;

import com.datastax.oss.driver.api.core.CqlSession;
import io.tallystick.base.TallystickException;
import io.tallystick.persistence.error.PersistenceError;
import java.util.List;
import java.util.Optional;

/**
 * Reads the journal of an epoch from Cassandra, for rebuild and verify. Driver exceptions are
 * passed on; damage causes a {@link TallystickException} of kind DAMAGED.
 */
public final class JournalReader {
  private final MessagesTable table;

  /** The tables must already exist in the keyspace. */
  public JournalReader(CqlSession session, String keyspace) {
    this.table = new MessagesTable(session, keyspace);
  }

  /**
   * Returns the units of an epoch, starting with the one that contains {@code fromHeight}.
   *
   * @param history the epoch
   * @param fromHeight first height wanted; any height up to the epoch's first returns all
   */
  public JournalCursor open(HistoryRow history, long fromHeight) {
    String persistenceId = history.persistenceId();
    if (fromHeight <= history.restoredHeight() + 1) {
      return new JournalCursor(table, persistenceId, history.start(), fromHeight);
    }
    Optional<JournalUnit> before = partitionHolding(persistenceId, fromHeight);
    JournalPosition start =
        before
            .filter(unit -> unit.number() > 1)
            .flatMap(unit -> table.unit(persistenceId, unit.number() - 1))
            .map(unit -> new JournalPosition(unit.number(), unit.lastHeight(), unit.lastHash()))
            .orElseGet(history::start);
    return new JournalCursor(table, persistenceId, start, fromHeight);
  }

  /**
   * Reads a group's whole history: its epochs in order, each up to the height to which the next was
   * restored.
   *
   * @param epochs from {@link HistoryTable#rows}, at least one
   * @param fromHeight first height wanted
   */
  public HistoryCursor openAll(List<HistoryRow> epochs, long fromHeight) {
    return new HistoryCursor(this, epochs, fromHeight);
  }

  /**
   * The last unit of an epoch, or empty if it has none. Does not see units after a gap. Fast enough
   * for comparing the ends of histories.
   */
  public Optional<JournalUnit> last(HistoryRow history) {
    String persistenceId = history.persistenceId();
    long partition = table.lastPartitionBeforeGap(persistenceId);
    if (partition < 0) {
      return Optional.empty();
    }
    List<Long> numbers = table.numbers(persistenceId, partition);
    return table.unit(persistenceId, numbers.get(numbers.size() - 1));
  }

  /** The first unit of the last partition that starts at or before the height. */
  private Optional<JournalUnit> partitionHolding(String persistenceId, long height) {
    long low = -1;
    long high = table.lastPartitionBeforeGap(persistenceId) + 1;
    Optional<JournalUnit> best = Optional.empty();
    while (high - low > 1) {
      long middle = low + (high - low) / 2;
      Optional<JournalUnit> first = table.firstOf(persistenceId, middle);
      if (first.isEmpty()) {
        throw PersistenceError.JOURNAL_HOLE.error(
            "Partition " + middle + " of " + persistenceId + " in Cassandra is empty");
      }
      if (first.get().firstHeight() <= height) {
        low = middle;
        best = first;
      } else {
        high = middle;
      }
    }
    return best;
  }
}
