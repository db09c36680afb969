package io.tallystick.batch;

import io.tallystick.base.ErrorCode;
import io.tallystick.base.TallystickException;

/**
 * Invalid bytes in an entry or sealed batch.
 *
 * @param fromByte first byte of the invalid range, from the start of the entry or sealed batch
 * @param toByte first byte after it
 * @param what stable snake_case name of the checked field or rule
 * @param expected the correct value
 * @param found the actual value
 */
public record BatchFault(long fromByte, long toByte, String what, String expected, String found) {

  static BatchFault number(long fromByte, int bytes, String what, long expected, long found) {
    return new BatchFault(
        fromByte, fromByte + bytes, what, Long.toString(expected), Long.toString(found));
  }

  static BatchFault range(long fromByte, int bytes, String what, String expected, long found) {
    return new BatchFault(fromByte, fromByte + bytes, what, expected, Long.toString(found));
  }

  /** The same fault, for a part that starts at {@code offset} of the whole. */
  BatchFault shifted(long offset) {
    return new BatchFault(fromByte + offset, toByte + offset, what, expected, found);
  }

  /** Converts the fault to an error of kind DAMAGED. */
  public TallystickException damaged(ErrorCode code) {
    return code.error(toString());
  }

  @Override
  public String toString() {
    return what
        + " at bytes "
        + fromByte
        + "…"
        + toByte
        + ": expected "
        + expected
        + ", found "
        + found;
  }
}
