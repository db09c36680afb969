package io.tallystick.persistence.segment;

import io.tallystick.base.TallystickException;

/** Serves many short, ascending reads of one family from few long ones. Not thread-safe. */
final class BufferedFamily {

  private final FixedSegments family;
  private final int recordBytes;
  private final byte[] buffer;
  private long first;
  private long end;

  /**
   * @param bytes 0 to read only what is asked for
   */
  BufferedFamily(FixedSegments family, int bytes) {
    this.family = family;
    this.recordBytes = family.settings().recordBytes();
    this.buffer = new byte[bytes];
  }

  /** As {@link FixedSegments#read}. */
  void read(long number, int count, byte[] target) {
    if (number < first || number + count > end) {
      int ahead = (int) Math.min(buffer.length / recordBytes, family.count() - number);
      if (ahead <= count || !fill(number, ahead)) {
        family.read(number, count, target, 0);
        return;
      }
    }
    System.arraycopy(buffer, (int) (number - first) * recordBytes, target, 0, count * recordBytes);
  }

  /** False if a record cannot be read. Only the read that requires it may fail. */
  private boolean fill(long number, int count) {
    first = number;
    end = number;
    try {
      family.read(number, count, buffer, 0);
    } catch (TallystickException reportedLater) {
      return false;
    }
    end = number + count;
    return true;
  }
}
