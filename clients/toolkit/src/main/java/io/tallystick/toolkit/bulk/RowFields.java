package io.tallystick.toolkit.bulk;

import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import io.tallystick.protocol.Id;
import io.tallystick.tables.Row;
import java.util.function.Supplier;
import java.util.function.ToIntFunction;

/** Reads fields of a row by column. Each error names its column. */
final class RowFields {
  private RowFields() {}

  /** A whole number up to {@code max}; 0 for an empty field. */
  static long number(Row row, String column, long max) {
    String text = row.text(column);
    if (text.isEmpty()) {
      return 0;
    }
    long value = 0;
    for (int i = 0; i < text.length(); i++) {
      int digit = text.charAt(i) - '0';
      if (digit < 0 || digit > 9 || i > 18 || (value = value * 10 + digit) > max) {
        throw invalid(column, text, "expected a whole number of at most " + max);
      }
    }
    return value;
  }

  /** An unsigned 64-bit number; 0 for an empty field. */
  static long unsigned64(Row row, String column) {
    String text = row.text(column);
    if (text.isEmpty()) {
      return 0;
    }
    try {
      return Long.parseUnsignedLong(text);
    } catch (NumberFormatException e) {
      throw invalid(column, text, "expected a whole number below 2^64");
    }
  }

  /** An unsigned 128-bit number or a UUID; 0 for an empty field. */
  static Id unsigned128(Row row, String column) {
    String text = row.text(column);
    if (text.isEmpty()) {
      return Id.ZERO;
    }
    Id.Form form = inField(column, () -> Id.form(text));
    if (form == Id.Form.NAME || form == Id.Form.REFERENCE) {
      throw invalid(column, text, "expected a whole number below 2^128 or a UUID");
    }
    return inField(column, () -> Id.parse(text, Id.OPERATOR));
  }

  /** The flags that a field names, as bits. */
  static int flags(Row row, String column, ToIntFunction<String> bitOf) {
    String text = row.text(column);
    if (text.isEmpty()) {
      return 0;
    }
    int flags = 0;
    for (String name : text.split("[| ]+")) {
      flags |= bitOf.applyAsInt(name);
    }
    return flags;
  }

  /** Empty if the field cannot be read. */
  static String textOrEmpty(Row row, String column) {
    try {
      return row.text(column);
    } catch (TallystickException e) {
      return "";
    }
  }

  /** Runs a conversion and adds the column to its errors. */
  static <T> T inField(String column, Supplier<T> conversion) {
    try {
      return conversion.get();
    } catch (TallystickException e) {
      throw TallystickException.field(e.kind(), e.code(), column, e.value(), e.getMessage());
    }
  }

  static TallystickException invalid(String column, String value, String rule) {
    return TallystickException.field(ErrorKind.INVALID, column + "_invalid", column, value, rule);
  }
}
