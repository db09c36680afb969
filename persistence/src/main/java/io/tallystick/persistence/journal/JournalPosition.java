package io.tallystick.persistence.journal;

import io.tallystick.base.Checks;
import io.tallystick.base.ErrorCode;
import io.tallystick.base.TallystickException;
import io.tallystick.persistence.error.PersistenceError;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;

/**
 * A position in the journal. Immutable, because recovery starts from the same initial value after
 * every restart of the actor.
 *
 * @param unit number of the last unit, 0 for none yet
 * @param height height of its last batch; at unit 0 the height to which the epoch was restored
 * @param hash header hash at that height, 32 bytes; zeros at height 0
 */
public record JournalPosition(long unit, long height, byte[] hash) {
  public JournalPosition {
    Checks.inRange(unit, 0, Long.MAX_VALUE, "unit of a journal position");
    Checks.inRange(height, 0, Long.MAX_VALUE, "height of a journal position");
    Checks.equal(hash.length, JournalUnit.HASH_BYTES, "length of a header hash");
  }

  /** The position before the first unit of an epoch that was restored to this height. */
  public static JournalPosition start(long restoredHeight, byte[] restoredHash) {
    return new JournalPosition(0, restoredHeight, restoredHash);
  }

  /**
   * The position that a node recorded last; empty if there is no valid record. The journal may have
   * advanced since.
   */
  public static Optional<JournalPosition> noted(Path positionFile) {
    return new PositionFile(positionFile).read();
  }

  /**
   * The position after one more stored unit. Repeating the last unit, written again by a second
   * writer, changes nothing.
   *
   * @throws TallystickException {@code journal_differs} if another unit has the same number; {@code
   *     journal_hole} if units are missing before it; {@code journal_broken} if its heights do not
   *     continue
   */
  public JournalPosition advance(UnitEvent next) {
    if (next.number() == unit) {
      if (next.lastHeight() == height && Arrays.equals(next.lastHash(), hash)) {
        return this;
      }
      throw damaged(
          PersistenceError.JOURNAL_DIFFERS,
          "two different units have number " + unit + ": " + this + " and " + next);
    }
    if (next.number() > unit + 1) {
      throw damaged(
          PersistenceError.JOURNAL_HOLE, "units are missing between " + this + " and " + next);
    }
    if (next.number() <= unit || next.firstHeight() != height + 1) {
      throw damaged(PersistenceError.JOURNAL_BROKEN, "unit " + next + " does not continue " + this);
    }
    return new JournalPosition(next.number(), next.lastHeight(), next.lastHash());
  }

  private static TallystickException damaged(ErrorCode code, String what) {
    return code.error("Journal in Cassandra: " + what);
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof JournalPosition position
        && unit == position.unit
        && height == position.height
        && Arrays.equals(hash, position.hash);
  }

  @Override
  public int hashCode() {
    return Long.hashCode(unit) * 31 + Arrays.hashCode(hash);
  }

  @Override
  public String toString() {
    return "unit " + unit + " (height " + height + ")";
  }
}
