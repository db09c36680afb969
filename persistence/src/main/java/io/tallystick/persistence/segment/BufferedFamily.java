package io.tallystick.persistence.segment;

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
      if (ahead <= count) {
        family.read(number, count, target, 0);
        return;
      }
      // A failed read must leave the buffer empty.
      end = first;
      family.read(number, ahead, buffer, 0);
      first = number;
      end = number + ahead;
    }
    System.arraycopy(buffer, (int) (number - first) * recordBytes, target, 0, count * recordBytes);
  }
}
