package io.tallystick.persistence.journal;

import io.tallystick.base.TallystickException;
import io.tallystick.persistence.error.PersistenceError;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds units missing from the table and restores them from the local history, before the writer
 * recovers. A Cassandra that lost acknowledged writes can have a gap on which every later replay
 * fails.
 */
final class JournalRepair {
  /**
   * Number of units checked before the highest one. Only writes of the last seconds before a crash
   * can be lost, because they were not synced yet, so this is ample; {@code verify} checks all.
   */
  static final long LOOK_BACK_UNITS = 2_000;

  /**
   * Number of empty partitions to skip when looking for units after a gap. After a wider gap, the
   * writer simply writes the same units again.
   */
  static final int LOOK_PAST_PARTITIONS = 8;

  private static final Logger LOG = LoggerFactory.getLogger(JournalRepair.class);

  private final MessagesTable table;
  private final UnitSource source;
  private final HistoryRow history;
  private final String persistenceId;

  JournalRepair(MessagesTable table, UnitSource source, HistoryRow history) {
    this.table = table;
    this.source = source;
    this.history = history;
    this.persistenceId = history.persistenceId();
  }

  record Outcome(long highestUnit, long filledUnits) {}

  /**
   * Checks the last part of the journal, fills its gaps and compares units that were written twice.
   * (The plugin's own replay ends at the first row with the highest number.)
   *
   * @throws TallystickException {@code journal_hole} if a missing unit is not in the local history;
   *     {@code journal_differs} if units after a gap do not match the local history, or if two
   *     different units have the same number
   */
  Outcome run() {
    long partition = firstPartitionToLookAt();
    long expected = MessagesTable.firstUnitOf(partition);
    long filled = 0;
    int empty = 0;
    while (empty < LOOK_PAST_PARTITIONS) {
      List<Long> numbers = table.numbers(persistenceId, partition);
      empty = numbers.isEmpty() ? empty + 1 : 0;
      for (long number : numbers) {
        if (number > expected) {
          filled += fill(expected, number - 1);
        } else if (number < expected) {
          compareAll(number);
        }
        expected = number + 1;
      }
      partition++;
    }
    return new Outcome(expected - 1, filled);
  }

  private long firstPartitionToLookAt() {
    long last = table.lastPartitionBeforeGap(persistenceId);
    long partition = Math.max(0, last - LOOK_BACK_UNITS / JournalSettings.UNITS_PER_PARTITION);
    // A gap may extend to before the first unit checked.
    while (partition > 0
        && table.numbers(persistenceId, partition - 1).stream().distinct().count()
            < JournalSettings.UNITS_PER_PARTITION) {
      partition--;
    }
    return partition;
  }

  private void compareAll(long number) {
    List<JournalUnit> written = table.all(persistenceId, number);
    for (JournalUnit unit : written) {
      if (!unit.sameAs(written.get(0))) {
        throw differs(unit, "was written by two writers, with different content");
      }
    }
  }

  private long fill(long firstMissing, long lastMissing) {
    JournalUnit last = write(firstMissing, lastMissing);
    JournalUnit next = required(lastMissing + 1, table.unit(persistenceId, lastMissing + 1));
    if (next.firstHeight() != last.lastHeight() + 1) {
      throw differs(next, "does not follow unit " + last + " of this node");
    }
    return lastMissing - firstMissing + 1;
  }

  /**
   * Writes what is missing between the highest unit and a recovered position: a snapshot may have
   * survived the loss of the units before it.
   */
  void fillUpTo(long highestUnit, JournalPosition recovered) {
    long firstMissing = highestUnit + 1;
    while (firstMissing <= recovered.unit()
        && table.unit(persistenceId, firstMissing).isPresent()) {
      firstMissing++;
    }
    if (firstMissing <= recovered.unit()) {
      JournalUnit last = write(firstMissing, recovered.unit());
      if (!Arrays.equals(last.lastHash(), recovered.hash())) {
        throw differs(last, "of this node is not the one that the snapshot names");
      }
    }
  }

  private JournalUnit write(long firstMissing, long lastMissing) {
    LOG.warn(
        "Units {} … {} are missing from {} in Cassandra; writing them from the local segments",
        firstMissing,
        lastMissing,
        persistenceId);
    long height =
        firstMissing == 1
            ? history.restoredHeight()
            : required(firstMissing - 1, table.unit(persistenceId, firstMissing - 1)).lastHeight();
    JournalUnit unit = null;
    for (long number = firstMissing; number <= lastMissing; number++) {
      unit = required(number, source.unitAfter(height, number));
      table.insert(persistenceId, unit);
      height = unit.lastHeight();
    }
    return unit;
  }

  /**
   * Rewrites a unit, replacing any existing one with its number.
   *
   * @return false if the previous unit is missing, or the local history lacks this one
   */
  boolean replace(long number) {
    Optional<Long> before =
        number == 1
            ? Optional.of(history.restoredHeight())
            : table.unit(persistenceId, number - 1).map(JournalUnit::lastHeight);
    Optional<JournalUnit> unit = before.flatMap(height -> source.unitAfter(height, number));
    if (unit.isEmpty()) {
      LOG.warn(
          "Unit {} of {} is marked for rewriting, but it is not in the local segments, or the"
              + " previous one is missing in Cassandra",
          number,
          persistenceId);
      return false;
    }
    LOG.warn("Rewriting unit {} of {}, which was marked for it", number, persistenceId);
    table.delete(persistenceId, number);
    table.insert(persistenceId, unit.get());
    return true;
  }

  private static TallystickException differs(JournalUnit unit, String what) {
    return PersistenceError.JOURNAL_DIFFERS.error(
        "Journal in Cassandra: unit " + unit + " " + what);
  }

  /**
   * The local copy of a unit missing in Cassandra; fails with DAMAGED ({@code journal_hole}) if
   * there is none.
   */
  static JournalUnit required(long number, Optional<JournalUnit> unit) {
    return unit.orElseThrow(
        () ->
            PersistenceError.JOURNAL_HOLE.error(
                "Unit "
                    + number
                    + " is missing in Cassandra and in this node's segments; start a node that has them,"
                    + " or rebuild up to unit "
                    + (number - 1)));
  }
}
