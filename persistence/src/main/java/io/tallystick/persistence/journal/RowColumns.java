package io.tallystick.persistence.journal;

import io.tallystick.base.LittleEndian;
import java.util.Arrays;

/**
 * A unit's payload with its stored records transposed into columns of 8-byte words, each encoded in
 * the shortest of the formats of {@link WordColumn}. Any payload is restored byte for byte; only
 * the compression depends on whether it contains records.
 *
 * <p>Little-endian:
 *
 * <pre>
 * 0 rows u32, at least 1
 * 4 length of the rest u32
 * 8 the rest: the payload without its rows, in the original order
 *   22 columns, one for each 8 bytes of a row
 * </pre>
 *
 * <p>Rows have {@value #ROW_BYTES} bytes and follow the first {@value #PREAMBLE_BYTES} bytes of a
 * batch. The u32 at offset {@value #COUNT_AT} of the batch gives their number, limited to what fits
 * into the batch (docs/reference/record-layouts.md#sealed-batch).
 */
public final class RowColumns {
  public static final int ROW_BYTES = 176;

  /** Bytes of a batch before its rows. */
  public static final int PREAMBLE_BYTES = 256;

  /** Offset of a batch's number of rows. */
  public static final int COUNT_AT = 64;

  private static final int WORDS = ROW_BYTES / Long.BYTES;
  private static final int HEAD_BYTES = 2 * Integer.BYTES;

  private RowColumns() {}

  /** The payload in columns; null if it has no rows, or is not a sequence of batches. */
  static byte[] split(byte[] payload) {
    int[] rows = rows(payload);
    if (rows == null || rows.length == 0) {
      return null;
    }
    int restBytes = payload.length - rows.length * ROW_BYTES;
    WordWriter out = new WordWriter(HEAD_BYTES + restBytes + payload.length / 3);
    out.putInt(rows.length);
    out.putInt(restBytes);
    int from = 0;
    for (int row : rows) {
      out.putBytes(payload, from, row - from);
      from = row + ROW_BYTES;
    }
    out.putBytes(payload, from, payload.length - from);
    RowWords.write(payload, rows, WORDS, out);
    return out.toBytes();
  }

  /**
   * Restores the payload from columns.
   *
   * @param bytes exactly what {@link #split} returned
   * @param payload filled by this method
   * @throws IndexOutOfBoundsException if {@code bytes} is not valid
   * @throws IllegalArgumentException if {@code bytes} is not valid
   */
  static void join(byte[] bytes, byte[] payload) {
    WordReader in = new WordReader(bytes);
    int count = in.getInt();
    int restBytes = in.getInt();
    if (count < 1 || restBytes < 0 || (long) count * ROW_BYTES + restBytes != payload.length) {
      throw new IllegalArgumentException("rows " + count + ", rest " + restBytes);
    }
    int[] rows = spread(bytes, in.skip(restBytes), restBytes, payload);
    if (rows.length != count) {
      throw new IllegalArgumentException("rows " + count + ", found " + rows.length);
    }
    RowWords.read(in, payload, rows, WORDS);
  }

  /** Copies the rest to its original places; returns the offsets of the rows. */
  private static int[] spread(byte[] bytes, int restAt, int restBytes, byte[] payload) {
    int[] rows = new int[payload.length / ROW_BYTES];
    int count = 0;
    int from = restAt;
    int end = restAt + restBytes;
    int to = 0;
    while (from < end) {
      int batchBytes = batchBytes(bytes, from, payload.length - to);
      if (batchBytes < 0) {
        throw new IllegalArgumentException("the length of a batch");
      }
      int batchRows = batchRows(bytes, from + JournalUnit.LENGTH_BYTES, batchBytes, end);
      int before = JournalUnit.LENGTH_BYTES + (batchRows == 0 ? batchBytes : PREAMBLE_BYTES);
      int behind = batchRows == 0 ? 0 : batchBytes - PREAMBLE_BYTES - batchRows * ROW_BYTES;
      if (before + behind > end - from) {
        throw new IllegalArgumentException("the rest ends in a batch");
      }
      System.arraycopy(bytes, from, payload, to, before);
      to += before;
      for (int row = 0; row < batchRows; row++, to += ROW_BYTES) {
        rows[count++] = to;
      }
      System.arraycopy(bytes, from + before, payload, to, behind);
      from += before + behind;
      to += behind;
    }
    return Arrays.copyOf(rows, count);
  }

  /** Offsets of the rows; null if the payload is not a sequence of batches. */
  private static int[] rows(byte[] payload) {
    int end = payload.length;
    int[] rows = new int[end / ROW_BYTES];
    int count = 0;
    int at = 0;
    while (at < end) {
      int batchBytes = batchBytes(payload, at, end - at);
      if (batchBytes < 0) {
        return null;
      }
      int batch = at + JournalUnit.LENGTH_BYTES;
      int batchRows = batchRows(payload, batch, batchBytes, end);
      for (int row = 0; row < batchRows; row++) {
        rows[count++] = batch + PREAMBLE_BYTES + row * ROW_BYTES;
      }
      at = batch + batchBytes;
    }
    return Arrays.copyOf(rows, count);
  }

  /**
   * Size of the batch whose length is at {@code at}; negative if it exceeds the available space.
   */
  private static int batchBytes(byte[] bytes, int at, int roomBytes) {
    if (roomBytes < JournalUnit.LENGTH_BYTES || bytes.length - at < JournalUnit.LENGTH_BYTES) {
      return -1;
    }
    int batchBytes = LittleEndian.getInt(bytes, at);
    return batchBytes > roomBytes - JournalUnit.LENGTH_BYTES ? -1 : batchBytes;
  }

  private static int batchRows(byte[] bytes, int batch, int batchBytes, int end) {
    if (batchBytes < PREAMBLE_BYTES || end - batch < PREAMBLE_BYTES) {
      return 0;
    }
    long said = LittleEndian.getUnsignedInt(bytes, batch + COUNT_AT);
    return (int) Math.min(said, (batchBytes - PREAMBLE_BYTES) / ROW_BYTES);
  }
}
