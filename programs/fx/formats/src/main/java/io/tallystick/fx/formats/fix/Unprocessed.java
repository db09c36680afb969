package io.tallystick.fx.formats.fix;

import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * Estimates the heap that a connection's messages take until its session has processed them.
 * QuickFIX/J keeps every message behind a gap in the sequence, parsed and without a limit. Not
 * thread-safe.
 */
final class Unprocessed {
  /** About 4,000 ordinary reports; a session without a gap has at most 1,500 waiting. */
  private static final long BYTES_MAX = 16 << 20;

  /** A parsed field is a map entry, a key, a field and its text. */
  private static final int FIELD_BYTES = 128;

  private final NavigableMap<Integer, Long> bySequence = new TreeMap<>();
  private long bytes;

  /**
   * Adds a message, and returns whether all are still within the limit.
   *
   * @param expected the number of the session's next message
   */
  boolean add(int sequence, String text, int expected) {
    long own = text.length();
    for (int at = text.indexOf(FixFields.SOH); at >= 0; at = text.indexOf(FixFields.SOH, at + 1)) {
      own += FIELD_BYTES;
    }
    long before = bySequence.getOrDefault(sequence, 0L);
    // The session may keep either of two messages with one number.
    bytes += bySequence.merge(sequence, own, Math::max) - before;
    while (!bySequence.isEmpty() && bySequence.firstKey() < expected) {
      bytes -= bySequence.pollFirstEntry().getValue();
    }
    return bytes <= BYTES_MAX;
  }
}
