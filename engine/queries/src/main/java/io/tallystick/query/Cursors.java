package io.tallystick.query;

import io.tallystick.base.TallystickException;

/**
 * Encodes cursors: the position at which the next page starts, as digits, preceded by a letter for
 * the type.
 */
final class Cursors {
  private Cursors() {}

  static String of(char kind, long position) {
    return kind + Long.toString(position);
  }

  /**
   * The position in a cursor.
   *
   * @param most highest valid position
   * @throws TallystickException {@code cursor_invalid} (INVALID)
   */
  static long position(char kind, String cursor, long most) {
    if (cursor.length() > 1 && cursor.length() <= 20 && cursor.charAt(0) == kind) {
      try {
        long position = Long.parseLong(cursor, 1, cursor.length(), 10);
        if (position >= 0 && position <= most) {
          return position;
        }
      } catch (NumberFormatException notDigits) {
        throw invalid(cursor);
      }
    }
    throw invalid(cursor);
  }

  static TallystickException invalid(String cursor) {
    return QueryError.CURSOR_INVALID.field(
        "cursor",
        cursor,
        TallystickException.NO_ROW,
        "must be an unchanged cursor from an earlier page of the same query");
  }
}
