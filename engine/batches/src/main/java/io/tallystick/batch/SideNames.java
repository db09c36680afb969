package io.tallystick.batch;

import io.tallystick.base.Checks;
import io.tallystick.base.LittleEndian;
import io.tallystick.base.TallystickException;
import io.tallystick.batch.error.BatchError;
import io.tallystick.ledger.ValuesBeside;
import io.tallystick.ledger.format.SideKind;
import io.tallystick.ledger.member.Authority;
import io.tallystick.protocol.Names;
import java.util.Arrays;

/**
 * Names and values from a side section, by row: of one body of an entry, or of the records of a
 * sealed batch. Reused; allocates only while it grows.
 */
public final class SideNames implements Names {
  private static final int ABSENT = -1;

  private byte[] bytes = new byte[0];
  private int[] valueOffsets = new int[0];
  private short[] valueBytes = new short[0];
  private final ValuesBeside values = new ValuesBeside();
  private int rows;
  private int submitter;

  /**
   * Reads the items of the next rows and advances the reader, which must be used only here, from
   * its start, with ascending ranges.
   *
   * @param firstIndex event or record position of row 0
   */
  public void take(SideReader side, int firstIndex, int rowCount) {
    if (rowCount > valueOffsets.length) {
      valueOffsets = new int[rowCount];
      valueBytes = new short[rowCount];
    }
    bytes = side.bytes();
    rows = rowCount;
    values.clear();
    submitter = Authority.NO_KEY;
    Arrays.fill(valueOffsets, 0, rowCount, ABSENT);
    while (side.nextBelow(firstIndex + rowCount)) {
      int row = side.index() - firstIndex;
      if (row >= 0 && side.kind() == SideKind.NAME) {
        valueOffsets[row] = side.valueOffset();
        valueBytes[row] = (short) side.valueBytes();
      } else if (row == 0 && side.kind() == SideKind.SUBMITTER) {
        submitter = submitterAt(side);
      } else if (row >= 0) {
        values.add(row, side.kind(), side.value());
      }
    }
  }

  /** Number of the key that signed the body, from an entry's first row; 0 for none. */
  public int submitter() {
    return submitter;
  }

  /**
   * The key number at the reader's current submitter item.
   *
   * @throws TallystickException {@code side_submitter} (DAMAGED) if it has the wrong length
   */
  public static int submitterAt(SideReader side) {
    if (side.valueBytes() != SideKind.SUBMITTER_BYTES) {
      throw BatchError.SIDE_SUBMITTER.error("a submitter of " + side.valueBytes() + " bytes");
    }
    return LittleEndian.getInt(side.bytes(), side.valueOffset());
  }

  /**
   * The incarnation at the reader's current grant item.
   *
   * @throws TallystickException {@code side_grant} (DAMAGED) if it has the wrong length
   */
  public static long grantAt(SideReader side) {
    if (side.valueBytes() != SideKind.GRANT_BYTES) {
      throw BatchError.SIDE_GRANT.error("a grant of " + side.valueBytes() + " bytes");
    }
    return LittleEndian.getLong(side.bytes(), side.valueOffset());
  }

  @Override
  public int length(int row) {
    return row < rows && valueOffsets[row] != ABSENT ? valueBytes[row] : 0;
  }

  @Override
  public void copy(int row, byte[] into, int offset) {
    Checks.that(length(row) > 0, "the row has a name");
    System.arraycopy(bytes, valueOffsets[row], into, offset, valueBytes[row]);
  }

  @Override
  public byte[] value(int row, int kind) {
    return values.get(row, kind);
  }
}
