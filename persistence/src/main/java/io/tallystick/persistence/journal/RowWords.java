package io.tallystick.persistence.journal;

import io.tallystick.base.LittleEndian;
import java.util.Arrays;

/** Rows of 8-byte words as one {@link WordColumn} for each word, which compresses far better. */
public final class RowWords {
  /** Number of rows that are read once for each column; they fit into a core's first cache. */
  private static final int BLOCK_ROWS = 128;

  private RowWords() {}

  /** The columns of adjacent rows at the start of an array; {@code count} is at least 1. */
  public static byte[] split(byte[] rows, int count, int rowBytes) {
    WordWriter out = new WordWriter(count * rowBytes / 3);
    write(rows, adjacent(count, rowBytes), rowBytes / Long.BYTES, out);
    return out.toBytes();
  }

  /**
   * Fills {@code rows} from what {@link #split} returned.
   *
   * @throws IndexOutOfBoundsException if {@code columns} is not valid
   * @throws IllegalArgumentException if {@code columns} is not valid
   */
  public static void join(byte[] columns, byte[] rows, int rowBytes) {
    int[] offsets = adjacent(rows.length / rowBytes, rowBytes);
    read(new WordReader(columns), rows, offsets, rowBytes / Long.BYTES);
  }

  private static int[] adjacent(int count, int rowBytes) {
    int[] offsets = new int[count];
    Arrays.setAll(offsets, row -> row * rowBytes);
    return offsets;
  }

  /**
   * @param rows offsets of the rows in {@code payload}
   * @param width number of words in a row
   */
  static void write(byte[] payload, int[] rows, int width, WordWriter out) {
    long[][] columns = columns(payload, rows, width);
    for (int word = 0; word < width; word++) {
      new WordColumn(columns, word).write(out);
    }
  }

  /** Reads to the end of {@code in}. */
  static void read(WordReader in, byte[] payload, int[] rows, int width) {
    long[][] columns = new long[width][rows.length];
    for (int word = 0; word < width; word++) {
      new WordColumn(columns, word).read(in);
    }
    in.requireEnd();
    for (int i = 0; i < rows.length; i++) {
      for (int word = 0; word < width; word++) {
        LittleEndian.putLong(payload, rows[i] + word * Long.BYTES, columns[word][i]);
      }
    }
  }

  /**
   * The words of all rows. A column whose words are all equal, as most are, holds only the first.
   */
  private static long[][] columns(byte[] payload, int[] rows, int width) {
    long[][] columns = new long[width][];
    for (int word = 0; word < width; word++) {
      columns[word] = new long[] {LittleEndian.getLong(payload, rows[0] + word * Long.BYTES)};
    }
    for (int from = 1; from < rows.length; from += BLOCK_ROWS) {
      int to = Math.min(rows.length, from + BLOCK_ROWS);
      for (int word = 0; word < width; word++) {
        columns[word] = extended(columns[word], payload, rows, from, to, word * Long.BYTES);
      }
    }
    return columns;
  }

  /** A column that also has the words at {@code offset} of the rows {@code from … to - 1}. */
  private static long[] extended(
      long[] column, byte[] payload, int[] rows, int from, int to, int offset) {
    long[] words = column;
    if (column.length == 1) {
      long first = column[0];
      long different = 0;
      for (int i = from; i < to; i++) {
        different |= LittleEndian.getLong(payload, rows[i] + offset) ^ first;
      }
      if (different == 0) {
        return column;
      }
      words = new long[rows.length];
      Arrays.fill(words, 0, from, first);
    }
    for (int i = from; i < to; i++) {
      words[i] = LittleEndian.getLong(payload, rows[i] + offset);
    }
    return words;
  }
}
