package io.tallystick.api.decode;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.tallystick.api.error.ApiError;
import io.tallystick.protocol.error.ProtocolError;
import io.tallystick.settlement.BodyKind;
import java.io.IOException;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;

/**
 * The fields of one type of row. An instance keeps state between the fields of a row, and is used
 * for a single body.
 *
 * @param <F> at most 64 fields; their names in JSON are those of the constants in lower case
 */
abstract class RowFormat<F extends Enum<F>> {
  private final BodyKind kind;
  private final Map<String, F> fields;

  /** A bit for each field of the current row that is present and not null. */
  private long given;

  RowFormat(BodyKind kind, Map<String, F> fields) {
    this.kind = kind;
    this.fields = fields;
  }

  static <F extends Enum<F>> Map<String, F> byName(F[] fields) {
    Map<String, F> byName = new LinkedHashMap<>();
    for (F field : fields) {
      byName.put(name(field), field);
    }
    return Collections.unmodifiableMap(byName);
  }

  static String name(Enum<?> field) {
    return field.name().toLowerCase(Locale.ROOT);
  }

  /** Reads the current value, which is not null, into the row's record. */
  abstract void read(F field, RowInput in) throws IOException;

  /** Completes a row: checks required fields and derives others. */
  abstract void finish(RowInput in);

  final BodyKind kind() {
    return kind;
  }

  /** Reads the object that has just begun as the next row. */
  final void readRow(JsonParser parser, RowInput in) throws IOException {
    in.beginRow();
    long seen = 0;
    given = 0;
    for (String name = parser.nextFieldName(); name != null; name = parser.nextFieldName()) {
      in.field(name);
      F field = fields.get(name);
      if (field == null) {
        throw in.refused(
            ProtocolError.FIELD_UNKNOWN, null, "one of " + String.join(", ", fields.keySet()));
      }
      if ((seen & bit(field)) != 0) {
        throw in.refused(ApiError.FIELD_REPEATED, null, "each field can appear only once");
      }
      seen |= bit(field);
      if (parser.nextToken() != JsonToken.VALUE_NULL) {
        given |= bit(field);
        read(field, in);
      }
      in.field(null);
    }
    finish(in);
  }

  /** Whether the field is present in the current row, and not null. */
  final boolean has(F field) {
    return (given & bit(field)) != 0;
  }

  final void require(F field, RowInput in) {
    if (!has(field)) {
      throw in.missing(name(field));
    }
  }

  private long bit(F field) {
    return 1L << field.ordinal();
  }
}
