package io.tallystick.cards.scheme.file;

import java.nio.charset.StandardCharsets;

/**
 * One line in a buffer, split into fields. Valid only until the next line, which reuses the buffer.
 */
final class Line {
  /** Maximum number of separated fields; any further ones count as one. */
  static final int FIELDS_MAX = Field.COUNT + 2;

  private final int[] starts = new int[FIELDS_MAX];
  private final int[] ends = new int[FIELDS_MAX];
  private byte[] bytes = new byte[0];
  private int from;
  private int to;
  private int fields;
  private int number;

  /** Sets the line to {@code from … to - 1} of the buffer. Its {@code number} counts from 1. */
  void set(byte[] buffer, int lineFrom, int lineTo, int lineNumber) {
    bytes = buffer;
    from = lineFrom;
    to = lineTo;
    number = lineNumber;
    fields = 0;
    int start = lineFrom;
    for (int at = lineFrom; at <= lineTo && fields < FIELDS_MAX; at++) {
      if (at == lineTo || buffer[at] == Tcf.SEPARATOR) {
        starts[fields] = start;
        ends[fields] = at;
        fields++;
        start = at + 1;
      }
    }
  }

  byte[] bytes() {
    return bytes;
  }

  int from() {
    return from;
  }

  int to() {
    return to;
  }

  /** The line's number in the file, from 1. */
  int number() {
    return number;
  }

  /** Number of fields, at most {@link #FIELDS_MAX}. */
  int fields() {
    return fields;
  }

  int start(int field) {
    return starts[field];
  }

  int end(int field) {
    return ends[field];
  }

  int length(int field) {
    return ends[field] - starts[field];
  }

  /** Whether the first field is this one character. */
  boolean isType(char type) {
    return to > from && bytes[from] == type && (to == from + 1 || bytes[from + 1] == '|');
  }

  boolean isDigits(int field) {
    for (int at = starts[field]; at < ends[field]; at++) {
      if (bytes[at] < '0' || bytes[at] > '9') {
        return false;
      }
    }
    return length(field) > 0;
  }

  /** Parses a field of up to 18 digits. */
  long number(int field) {
    return number(starts[field], ends[field]);
  }

  /** Parses up to 18 digits. */
  long number(int start, int end) {
    long value = 0;
    for (int at = start; at < end; at++) {
      value = value * 10 + bytes[at] - '0';
    }
    return value;
  }

  String text(int field) {
    return new String(bytes, starts[field], length(field), StandardCharsets.UTF_8);
  }
}
