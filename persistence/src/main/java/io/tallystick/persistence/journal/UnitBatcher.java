package io.tallystick.persistence.journal;

import io.tallystick.base.Checks;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Chooses and encodes the units for one atomic write. Not thread-safe. */
final class UnitBatcher {
  /**
   * Maximum size of a write's encoded units, in bytes: about 140,000 transfers. Most of Cassandra's
   * work for a smaller write does not depend on its size.
   */
  static final long WRITE_BYTES_MAX = 4L * 1024 * 1024;

  private final UnitSource source;

  /** Read for the last write, but did not fit into it. */
  private Optional<EncodedUnit> kept = Optional.empty();

  private boolean caughtUp;

  UnitBatcher(UnitSource source) {
    this.source = source;
  }

  /**
   * The next closed units in order, up to {@link #WRITE_BYTES_MAX} (a larger unit is written alone)
   * and within one partition. Writes within a partition are atomic, and since none crosses
   * partitions, a unit's partition depends only on its number, for every writer.
   */
  List<EncodedUnit> next(JournalPosition position) {
    List<EncodedUnit> units = new ArrayList<>();
    long bytes = 0;
    long number = position.unit() + 1;
    long height = position.height();
    long partition = MessagesTable.partitionOf(number);
    while (bytes < WRITE_BYTES_MAX && MessagesTable.partitionOf(number) == partition) {
      Optional<EncodedUnit> found = unitAfter(height, number);
      caughtUp = found.isEmpty();
      if (caughtUp) {
        break;
      }
      EncodedUnit unit = found.get();
      Checks.equal(unit.number(), number, "number of the next journal unit");
      Checks.equal(unit.firstHeight(), height + 1, "first height of the next journal unit");
      bytes += unit.bytes().length;
      if (bytes > WRITE_BYTES_MAX && !units.isEmpty()) {
        kept = found;
        break;
      }
      units.add(unit);
      height = unit.lastHeight();
      number++;
    }
    return units;
  }

  /** Whether the last write ended because no further unit was closed, rather than at a limit. */
  boolean hasCaughtUp() {
    return caughtUp;
  }

  private Optional<EncodedUnit> unitAfter(long height, long number) {
    Optional<EncodedUnit> due =
        kept.filter(unit -> unit.number() == number && unit.firstHeight() == height + 1);
    kept = Optional.empty();
    return due.or(() -> source.unitAfter(height, number).map(EncodedUnit::of));
  }
}
