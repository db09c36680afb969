package io.tallystick.tables;

import io.tallystick.base.ErrorCode;
import io.tallystick.base.TallystickException;

/** Creates this package's errors, each with the position, the value and the remedy. */
final class Refusal {
  /** Field of an error that concerns a whole row. */
  static final String WHOLE_ROW = "";

  private Refusal() {}

  /** A row that cannot be read. */
  static TallystickException row(ErrorCode code, long line, String rule) {
    return code.field(WHOLE_ROW, null, place(line, WHOLE_ROW, null) + rule);
  }

  /** A cell that cannot be read. */
  static TallystickException cell(
      ErrorCode code, long line, String column, String value, String rule) {
    return code.field(column, value, place(line, column, value) + rule);
  }

  /** Start of a message: the line and, unless the whole row is refused, column and value. */
  static String place(long line, String column, String value) {
    return column.equals(WHOLE_ROW)
        ? "line " + line + ": "
        : "line " + line + ", " + column + " \"" + shortened(value) + "\": ";
  }

  /** A text shortened for use in a message. */
  static String shortened(String text) {
    int max = TableLimits.NAME_CHARS_MAX;
    return text.length() <= max ? text : text.substring(0, max) + "…";
  }
}
