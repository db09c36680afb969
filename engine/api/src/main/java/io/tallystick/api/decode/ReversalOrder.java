package io.tallystick.api.decode;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.tallystick.api.error.ApiError;
import io.tallystick.api.format.Json;
import io.tallystick.base.ErrorCode;
import io.tallystick.base.TallystickException;
import io.tallystick.protocol.error.ProtocolError;
import java.io.IOException;
import java.util.OptionalInt;

/** The body of a reversal: {@code {}} or {@code {"attempt":2}}. */
public final class ReversalOrder {
  public static final String ATTEMPT = "attempt";

  private ReversalOrder() {}

  /**
   * The attempt, if the body has one.
   *
   * @throws TallystickException INVALID
   */
  public static OptionalInt read(byte[] body) {
    OptionalInt attempt = OptionalInt.empty();
    try (JsonParser json = Json.factory().createParser(body)) {
      if (json.nextToken() != JsonToken.START_OBJECT) {
        throw malformed();
      }
      for (int fields = 0; json.nextToken() == JsonToken.FIELD_NAME; fields++) {
        String name = json.currentName();
        if (!name.equals(ATTEMPT)) {
          throw ProtocolError.FIELD_UNKNOWN.field(
              name, null, "only attempt is allowed: a reversal is always in full");
        }
        if (fields > 0) {
          throw ApiError.FIELD_REPEATED.field(name, null, "each field can appear only once");
        }
        if (json.nextToken() != JsonToken.VALUE_NULL) {
          attempt = OptionalInt.of(attempt(json.getText(), ApiError.NUMBER_MALFORMED));
        }
      }
      if (json.nextToken() != null) {
        throw malformed();
      }
    } catch (IOException broken) {
      throw malformed();
    }
    return attempt;
  }

  /**
   * Parses the number of an attempt.
   *
   * @throws TallystickException {@code code} (INVALID)
   */
  public static int attempt(String text, ErrorCode code) {
    if (!text.matches("[1-9][0-9]{0,8}")) {
      throw code.field(ATTEMPT, text, "a number from 1 to 999999999");
    }
    return Integer.parseInt(text);
  }

  private static TallystickException malformed() {
    return ApiError.JSON_MALFORMED.field("body", null, "must be one object, such as {}");
  }
}
