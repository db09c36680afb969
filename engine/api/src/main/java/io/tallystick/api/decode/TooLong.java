package io.tallystick.api.decode;

import com.fasterxml.jackson.core.JsonLocation;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.tallystick.api.error.ApiError;
import io.tallystick.api.format.Json;
import io.tallystick.base.TallystickException;
import java.io.IOException;

/** Creates errors for JSON that is valid but exceeds a limit on length or depth. */
final class TooLong {
  private static final String RULE =
      "limits: "
          + Json.NUMBER_DIGITS_MAX
          + " digits per number, "
          + Json.STRING_CHARS_MAX
          + " characters per string, "
          + Json.NAME_CHARS_MAX
          + " characters per field name, and "
          + Json.NESTING_MAX
          + " levels of nesting";

  private TooLong() {}

  /**
   * The error {@code value_too_long} (INVALID).
   *
   * @param json the parser that found it
   * @param field the current field; null for none
   * @param row from 0, or {@link TallystickException#NO_ROW}
   */
  static TallystickException refused(JsonParser json, String field, int row) throws IOException {
    // The parser reads a number together with its field's name.
    boolean behindName = json.currentToken() == JsonToken.FIELD_NAME;
    return ApiError.VALUE_TOO_LONG.field(
        behindName ? json.currentName() : field, null, row, RULE + where(json.currentLocation()));
  }

  /** A position in a body, for messages. */
  static String where(JsonLocation at) {
    return at == null ? "" : " (line " + at.getLineNr() + ", column " + at.getColumnNr() + ")";
  }
}
