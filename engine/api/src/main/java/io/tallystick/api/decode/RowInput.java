package io.tallystick.api.decode;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.tallystick.api.decode.DecodedRows.UnknownLedger;
import io.tallystick.api.error.ApiError;
import io.tallystick.api.format.TimeFields;
import io.tallystick.base.ErrorCode;
import io.tallystick.base.TallystickException;
import io.tallystick.protocol.Amounts;
import io.tallystick.protocol.Id;
import io.tallystick.protocol.error.ProtocolError;
import io.tallystick.settlement.Body;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * The state of decoding one body: the current token, row and record, and results that are not part
 * of the records. Errors contain field, row, value and rule.
 */
final class RowInput {
  private static final int ROWS_FIRST = 1;
  private static final int GROWTH = 8;
  private static final int NUMBER_CHARS_MAX = 20;

  private final JsonParser parser;
  private final String scope;
  private final List<String> ids = new ArrayList<>(ROWS_FIRST);
  private final List<Integer> internalIdRows = new ArrayList<>(0);
  private final List<UnknownLedger> unknownLedgers = new ArrayList<>(0);
  private final List<Body.Value> values = new ArrayList<>(0);
  private byte[] records = new byte[ROWS_FIRST * Body.RECORD_BYTES];
  private List<String> names = List.of();
  private int rows;
  private String field;

  RowInput(JsonParser parser, String scope) {
    this.parser = parser;
    this.scope = scope;
  }

  // --- rows ---

  void beginRow() {
    if (rows == Body.ROWS_MAX) {
      throw BinaryTransfers.tooManyRows();
    }
    int bytes = (rows + 1) * Body.RECORD_BYTES;
    if (bytes > records.length) {
      int grown = Math.min(records.length * GROWTH, Body.ROWS_MAX * Body.RECORD_BYTES);
      records = Arrays.copyOf(records, Math.max(grown, bytes));
    }
    rows++;
    ids.add(null);
    if (!names.isEmpty()) {
      names.add(null);
    }
  }

  /** The current row, from 0. */
  int row() {
    return rows - 1;
  }

  String scope() {
    return scope;
  }

  int rows() {
    return rows;
  }

  byte[] records() {
    return records;
  }

  byte[] exactRecords() {
    int bytes = rows * Body.RECORD_BYTES;
    return records.length == bytes ? records : Arrays.copyOf(records, bytes);
  }

  /** Offset of the current row's record. */
  int at() {
    return row() * Body.RECORD_BYTES;
  }

  /** Sets the field whose value is read next, for errors; null for none. */
  void field(String name) {
    field = name;
  }

  List<String> ids() {
    return ids;
  }

  List<String> names() {
    return names;
  }

  List<Integer> internalIdRows() {
    return internalIdRows;
  }

  List<UnknownLedger> unknownLedgers() {
    return unknownLedgers;
  }

  /** Sets the id by which the response identifies this row. */
  void id(String text) {
    ids.set(row(), text);
  }

  /** Sets the name of this row's account. */
  void name(String text) {
    if (names.isEmpty()) {
      names = new ArrayList<>(rows);
      for (int i = 0; i < rows; i++) {
        names.add(null);
      }
    }
    names.set(row(), text);
  }

  /** Keeps the row's id as written, unless it is an internal one, which has no other form. */
  void nameOfId() {
    String text = ids.get(row());
    int internal = internalIdRows.size() - 1;
    boolean isInternal = internal >= 0 && internalIdRows.get(internal) == row();
    if (isInternal || text.length() > Id.NAME_CHARS_MAX) {
      return;
    }
    if (Id.isAscii(text)) {
      name(text);
    } else if (Id.nameBytes(text) <= Id.NAME_CHARS_MAX) {
      name(Id.composed(text));
    }
  }

  void internalId() {
    internalIdRows.add(row());
  }

  void unknownLedger(String code) {
    unknownLedgers.add(new UnknownLedger(row(), code));
  }

  /** Adds a variable-length value to the row; kinds must be ascending within a row. */
  void value(int kind, byte[] bytes) {
    values.add(new Body.Value(row(), kind, bytes));
  }

  List<Body.Value> values() {
    return values;
  }

  // --- values ---

  JsonToken token() {
    return parser.currentToken();
  }

  JsonToken next() throws IOException {
    return parser.nextToken();
  }

  /** Refuses a current token of another type. */
  void expect(JsonToken type, String rule) throws IOException {
    if (token() != type) {
      throw wrongType(rule);
    }
  }

  /** The name of the current nested field. */
  String fieldName() throws IOException {
    return parser.currentName();
  }

  /** Reads a string, or the digits of a whole number. */
  String text(String rule) throws IOException {
    JsonToken token = parser.currentToken();
    if (token == JsonToken.VALUE_STRING || token == JsonToken.VALUE_NUMBER_INT) {
      return parser.getText();
    }
    throw wrongType(rule);
  }

  /** Reads a string. */
  String string(String rule) throws IOException {
    expect(JsonToken.VALUE_STRING, rule);
    return parser.getText();
  }

  /**
   * Reads a whole number from 0 to {@code max} (unsigned), as a JSON number or a string of digits.
   */
  long unsigned(long max) throws IOException {
    JsonToken token = parser.currentToken();
    if (token != JsonToken.VALUE_STRING && token != JsonToken.VALUE_NUMBER_INT) {
      if (token == JsonToken.VALUE_NUMBER_FLOAT) {
        throw refused(ApiError.NUMBER_MALFORMED, parser.getText(), wholeTo(max));
      }
      throw wrongType(wholeTo(max));
    }
    char[] chars = parser.getTextCharacters();
    int from = parser.getTextOffset();
    int length = parser.getTextLength();
    long value = 0;
    for (int i = from; i < from + length; i++) {
      int digit = chars[i] - '0';
      if (digit < 0 || digit > 9) {
        throw refused(ApiError.NUMBER_MALFORMED, parser.getText(), wholeTo(max));
      }
      value = value * 10 + digit;
    }
    if (length == 0) {
      throw refused(ApiError.NUMBER_MALFORMED, "", wholeTo(max));
    }
    boolean exact = length < NUMBER_CHARS_MAX || fits64Bits(parser.getText());
    if (!exact || Long.compareUnsigned(value, max) > 0) {
      throw refused(ProtocolError.NUMBER_OUT_OF_RANGE, parser.getText(), wholeTo(max));
    }
    return value;
  }

  int unsigned16() throws IOException {
    return (int) unsigned(0xFFFF);
  }

  int unsigned32() throws IOException {
    return (int) unsigned(0xFFFF_FFFFL);
  }

  long unsigned64() throws IOException {
    return unsigned(-1L);
  }

  private static boolean fits64Bits(String digits) {
    try {
      Long.parseUnsignedLong(digits);
      return true;
    } catch (NumberFormatException e) {
      return false;
    }
  }

  boolean flag() throws IOException {
    JsonToken token = parser.currentToken();
    if (token == JsonToken.VALUE_TRUE || token == JsonToken.VALUE_FALSE) {
      return token == JsonToken.VALUE_TRUE;
    }
    throw wrongType("true or false");
  }

  /** Reads a time: nanoseconds since 1970, or RFC 3339. */
  long time() throws IOException {
    String text = text("nanoseconds since 1970, or a time such as 2027-01-31T12:00:00Z");
    try {
      return TimeFields.parse(text, field);
    } catch (TallystickException e) {
      throw here(e);
    }
  }

  /** Reads an amount: minor units as a whole number or a string of digits. */
  long amount() throws IOException {
    JsonToken token = parser.currentToken();
    if (!token.isNumeric() && token != JsonToken.VALUE_STRING) {
      throw wrongType("a whole number of minor units, 0 to " + Amounts.AMOUNT_MAX);
    }
    try {
      return Amounts.parseMinor(parser.getText());
    } catch (TallystickException e) {
      throw here(e);
    }
  }

  /** Reads the id of something that exists. */
  Id reference() throws IOException {
    String text = text("an id");
    try {
      return Id.parse(text, scope);
    } catch (TallystickException e) {
      throw here(e);
    }
  }

  /** Reads the row's own id, and records internal ones. */
  Id newId() throws IOException {
    String text = text("an id");
    id(text);
    try {
      Id id = Id.parseNew(text, scope);
      if (text.length() > 1 && text.charAt(1) == 'x' && Id.form(text) == Id.Form.INTERNAL) {
        internalId();
      }
      return id;
    } catch (TallystickException e) {
      throw here(e);
    }
  }

  /** Reads 128 arbitrary bits: a whole number, a UUID, or {@code 0x} and 32 hex digits. */
  Id bits128() throws IOException {
    String rule = "a whole number below 2^128, a UUID, or 0x and 32 hex digits";
    String text = text(rule);
    try {
      Id.Form form = Id.form(text);
      if (form == Id.Form.NUMBER || form == Id.Form.UUID || form == Id.Form.INTERNAL) {
        return Id.parse(text, Id.OPERATOR);
      }
    } catch (TallystickException e) {
      throw refused(ApiError.NUMBER_MALFORMED, text, rule);
    }
    throw refused(ApiError.NUMBER_MALFORMED, text, rule);
  }

  // --- refusals ---

  TallystickException refused(ErrorCode code, String value, String rule) {
    return code.field(field, value, row(), rule);
  }

  TallystickException refused(ErrorCode code, String name, String value, String rule) {
    return code.field(name, value, row(), rule);
  }

  TallystickException missing(String name) {
    return missing(name, "required");
  }

  /**
   * @param why it is required
   */
  TallystickException missing(String name, String why) {
    return ApiError.FIELD_MISSING.field(name, null, row(), why);
  }

  TallystickException wrongType(String rule) throws IOException {
    JsonToken token = parser.currentToken();
    String value = token.isStructStart() ? token.asString() : parser.getText();
    return refused(ApiError.FIELD_TYPE, value, rule);
  }

  /** The error for an overlong value in the current field and row. */
  TallystickException tooLong() throws IOException {
    return TooLong.refused(parser, field, rows == 0 ? TallystickException.NO_ROW : row());
  }

  /** Adds the current field and row to an error. */
  TallystickException here(TallystickException e) {
    return TallystickException.field(e.kind(), e.code(), field, e.value(), row(), e.getMessage());
  }

  private static String wholeTo(long max) {
    return "a whole number, 0 to " + Long.toUnsignedString(max);
  }
}
