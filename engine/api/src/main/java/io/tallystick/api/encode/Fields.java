package io.tallystick.api.encode;

import com.fasterxml.jackson.core.JsonGenerator;
import io.tallystick.api.format.Json;
import io.tallystick.base.EpochNanos;
import io.tallystick.protocol.Id;
import io.tallystick.settlement.Views.Page;
import java.io.IOException;
import java.util.HexFormat;
import java.util.List;

/** Writes fields common to several documents. */
final class Fields {
  private static final HexFormat HEX = HexFormat.of();

  private Fields() {}

  /**
   * Writes an unsigned 64-bit number as a string of digits, since JSON numbers are not exact in
   * that range.
   */
  static void digits(JsonGenerator json, String name, long value) throws IOException {
    json.writeStringField(name, value >= 0 ? Long.toString(value) : Long.toUnsignedString(value));
  }

  /** Writes an unsigned 32-bit number. */
  static void unsigned(JsonGenerator json, String name, int value) throws IOException {
    json.writeNumberField(name, Integer.toUnsignedLong(value));
  }

  /** Writes a time twice: as exact digits, and in RFC 3339. */
  static void time(JsonGenerator json, long nanos) throws IOException {
    digits(json, "timestamp", nanos);
    json.writeStringField("time", EpochNanos.format(nanos));
  }

  static void userData(JsonGenerator json, long high, long low, long data64, int data32)
      throws IOException {
    json.writeStringField(
        "user_data_128", high == 0 ? Long.toUnsignedString(low) : new Id(high, low).toDecimal());
    digits(json, "user_data_64", data64);
    unsigned(json, "user_data_32", data32);
  }

  static void balances(
      JsonGenerator json, long debitsPending, long debits, long creditsPending, long credits)
      throws IOException {
    digits(json, "debits_pending", debitsPending);
    digits(json, "debits_posted", debits);
    digits(json, "credits_pending", creditsPending);
    digits(json, "credits_posted", credits);
  }

  static void names(JsonGenerator json, String field, List<String> names) throws IOException {
    json.writeArrayFieldStart(field);
    for (String name : names) {
      json.writeString(name);
    }
    json.writeEndArray();
  }

  static void hex(JsonGenerator json, String name, byte[] bytes) throws IOException {
    json.writeStringField(name, bytes == null ? null : hex(bytes));
  }

  static String hex(byte[] bytes) {
    return HEX.formatHex(bytes);
  }

  /** Writes an array with an object for each row. */
  static <T> void objects(JsonGenerator json, String name, List<T> rows, Json.Writer<T> fields)
      throws IOException {
    json.writeArrayFieldStart(name);
    for (T row : rows) {
      json.writeStartObject();
      fields.write(json, row);
      json.writeEndObject();
    }
    json.writeEndArray();
  }

  /** Writes a document with the rows of a page and its cursor. */
  static <T> void page(JsonGenerator json, String name, Page<T> page, Json.Writer<T> fields)
      throws IOException {
    json.writeStartObject();
    objects(json, name, page.rows(), fields);
    json.writeStringField("cursor", page.cursor());
    json.writeEndObject();
  }
}
