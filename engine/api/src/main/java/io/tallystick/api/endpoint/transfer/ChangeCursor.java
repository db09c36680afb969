package io.tallystick.api.endpoint.transfer;

import io.tallystick.query.QueryError;
import io.tallystick.settlement.Views.SealedRecord;
import java.util.HexFormat;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The last record that a reader of {@code /v1/changes} has seen, such as {@code
 * 5f0c11aa-4711-9f3c01aa27b4e6d0}. The hash identifies the whole history up to that record, so the
 * cursor is valid on every node, and in every later epoch that kept the record.
 *
 * @param group the first 8 hex digits of the ledger group's id
 * @param hash the first 16 hex digits of the hash of the record's batch
 */
record ChangeCursor(String group, long number, String hash) {
  /** The position before the first record. */
  static final String START = "start";

  private static final int GROUP_DIGITS = 8;
  private static final int HASH_BYTES = 8;
  private static final Pattern FORM =
      Pattern.compile("([0-9a-f]{8})-(0|[1-9][0-9]{0,17})-([0-9a-f]{16})");

  static ChangeCursor of(SealedRecord record) {
    return new ChangeCursor(
        record.group().toString().substring(0, GROUP_DIGITS),
        record.row().number(),
        HexFormat.of().formatHex(record.batchHash(), 0, HASH_BYTES));
  }

  /**
   * @return empty for {@link #START} and null
   * @throws io.tallystick.base.TallystickException INVALID, {@code cursor_invalid}
   */
  static Optional<ChangeCursor> parse(String field, String text) {
    if (text == null || text.equals(START)) {
      return Optional.empty();
    }
    Matcher form = FORM.matcher(text);
    if (!form.matches()) {
      throw QueryError.CURSOR_INVALID.field(
          field,
          text,
          "must be start, now, or the whole cursor of a change, such as 5f0c11aa-4711-9f3c01aa27b4e6d0");
    }
    return Optional.of(
        new ChangeCursor(form.group(1), Long.parseLong(form.group(2)), form.group(3)));
  }

  @Override
  public String toString() {
    return group + "-" + number + "-" + hash;
  }
}
