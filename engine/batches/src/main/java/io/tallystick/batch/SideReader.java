package io.tallystick.batch;

import static io.tallystick.base.LittleEndian.getInt;
import static io.tallystick.base.LittleEndian.getShort;
import static io.tallystick.batch.BatchLimits.SIDE_VALUE_BYTES_MAX;

import io.tallystick.base.LittleEndian;
import io.tallystick.ledger.format.BatchFormat;
import io.tallystick.ledger.format.SideKind;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Optional;

/**
 * Reads a checked side section. Starts before the first item after the salt, and copies nothing.
 */
public final class SideReader {
  private static final int DELETE = 127;

  private byte[] bytes = new byte[0];
  private int next;
  private int end;
  private int item;

  /** Opens a checked section. */
  void wrap(byte[] section, int offset, int length) {
    bytes = section;
    next = offset + (Salt.begins(section, offset, length) ? Salt.ITEM_BYTES : 0);
    end = offset + length;
    item = -1;
  }

  /**
   * A reader of an unchecked section, which must have no salt.
   *
   * @param indexLimit upper bound of the indices, exclusive
   * @return empty if the section is invalid
   */
  public static Optional<SideReader> of(byte[] bytes, int offset, int length, int indexLimit) {
    if (check(bytes, offset, length, indexLimit).isPresent()) {
      return Optional.empty();
    }
    SideReader side = new SideReader();
    side.wrap(bytes, offset, length);
    return Optional.of(side);
  }

  /** A reader of a sealed batch's section whose checksum is correct. */
  public static SideReader ofChecked(byte[] section) {
    SideReader side = new SideReader();
    side.wrap(section, 0, section.length);
    return side;
  }

  /** Moves to the next item; returns false at the end. */
  public boolean next() {
    if (next == end) {
      item = -1;
      return false;
    }
    item = next;
    next += SideLayout.HEADER_BYTES + valueBytes();
    return true;
  }

  /**
   * Moves to the next item if its index is below {@code indexLimit}; otherwise stays and returns
   * false.
   */
  public boolean nextBelow(int indexLimit) {
    return next != end && getInt(bytes, next + SideLayout.INDEX) < indexLimit && next();
  }

  /** Kind of the item, see {@link SideKind}. */
  public int kind() {
    return bytes[item] & 0xFF;
  }

  /** The event (entry) or record position (sealed batch) of the item. */
  public int index() {
    return getInt(bytes, item + SideLayout.INDEX);
  }

  /** Offset of the value in {@link #bytes()}. */
  public int valueOffset() {
    return item + SideLayout.HEADER_BYTES;
  }

  /** Bytes of the value. */
  public int valueBytes() {
    return getShort(bytes, item + SideLayout.VALUE_BYTES);
  }

  /** A copy of the value. */
  public byte[] value() {
    int from = valueOffset();
    return Arrays.copyOfRange(bytes, from, from + valueBytes());
  }

  /** The array that contains the section; must not be changed. */
  public byte[] bytes() {
    return bytes;
  }

  /** The value as a text, for names. */
  public String text() {
    return new String(bytes, valueOffset(), valueBytes(), StandardCharsets.UTF_8);
  }

  /** Whether bytes are printable ASCII, or UTF-8 without spaces and control characters. */
  static boolean isName(byte[] bytes, int offset, int length) {
    boolean ascii = true;
    for (int i = offset; i < offset + length; i++) {
      if ((bytes[i] >= 0 && bytes[i] <= ' ') || bytes[i] == DELETE) {
        return false;
      }
      ascii &= bytes[i] > 0;
    }
    return ascii || isUtf8(bytes, offset, length);
  }

  private static boolean isUtf8(byte[] bytes, int offset, int length) {
    try {
      return StandardCharsets.UTF_8
          .newDecoder()
          .decode(ByteBuffer.wrap(bytes, offset, length))
          .chars()
          .noneMatch(Character::isISOControl);
    } catch (CharacterCodingException e) {
      return false;
    }
  }

  /** Like {@link #check}, for an entry or sealed batch: its version decides if it has a salt. */
  static Optional<BatchFault> checkOfVersion(
      int version, byte[] bytes, int offset, int length, int indexLimit) {
    if (version < BatchFormat.SALTED) {
      return check(bytes, offset, length, indexLimit);
    }
    if (!Salt.begins(bytes, offset, length)) {
      return Optional.of(
          new BatchFault(0, Math.min(length, Salt.ITEM_BYTES), "side_salt", "a salt", "none"));
    }
    return check(bytes, offset + Salt.ITEM_BYTES, length - Salt.ITEM_BYTES, indexLimit)
        .map(fault -> fault.shifted(Salt.ITEM_BYTES));
  }

  /**
   * Checks a whole section without a salt.
   *
   * @param indexLimit upper bound of the indices, exclusive
   * @return the first fault, with bytes counted from the section's start
   */
  static Optional<BatchFault> check(byte[] bytes, int offset, int length, int indexLimit) {
    long lastKey = -1;
    int at = offset;
    int end = offset + length;
    while (at < end) {
      int rest = end - at;
      if (rest < SideLayout.HEADER_BYTES) {
        return fault(at - offset, rest, "side_item", "an item of 7 bytes or more", rest);
      }
      int valueBytes = getShort(bytes, at + SideLayout.VALUE_BYTES);
      int valueAt = at + SideLayout.HEADER_BYTES;
      int kind = bytes[at] & 0xFF;
      long index = LittleEndian.getUnsignedInt(bytes, at + SideLayout.INDEX);
      boolean name = kind == SideKind.NAME;
      int most = name ? BatchLimits.NAME_BYTES_MAX : SIDE_VALUE_BYTES_MAX;
      if (valueBytes < 1 || valueBytes > most || valueAt + valueBytes > end) {
        return fault(
            at + SideLayout.VALUE_BYTES - offset,
            2,
            "side_value_bytes",
            "1 … " + most + " within the section",
            valueBytes);
      }
      if (kind < SideKind.FIRST) {
        return fault(at - offset, 1, "side_kind", "1 … 255", kind);
      }
      if (index >= indexLimit) {
        return fault(at + SideLayout.INDEX - offset, 4, "side_index", "below " + indexLimit, index);
      }
      long key = index << 8 | kind;
      if (key <= lastKey) {
        return fault(at - offset, 5, "side_order", "ascending (index, kind)", index);
      }
      if (name && !isName(bytes, valueAt, valueBytes)) {
        return fault(valueAt - offset, valueBytes, "side_name", "printable UTF-8", index);
      }
      lastKey = key;
      at = valueAt + valueBytes;
    }
    return Optional.empty();
  }

  private static Optional<BatchFault> fault(
      int at, int bytes, String what, String expected, long found) {
    return Optional.of(BatchFault.range(at, bytes, what, expected, found));
  }
}
