package io.tallystick.api.decode;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import io.tallystick.api.format.Json;
import io.tallystick.api.format.Times;
import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import io.tallystick.protocol.Id;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * The body of a request for several balances: {@code
 * {"at":"2026-12-31T23:59:59Z","ids":["a","b"]}}.
 *
 * @param timestamp nanoseconds since 1970; null for now
 * @param texts the accounts as written, 1 … {@value #IDS_MAX}
 * @param ids the accounts' ids
 */
public record BalancesOrder(Long timestamp, List<String> texts, List<Id> ids) {
  /** Maximum number of accounts in a request. */
  public static final int IDS_MAX = 1_000;

  private static final String AT = "at";
  private static final String IDS = "ids";

  /**
   * Decodes a body.
   *
   * @param scope the sender's scope
   * @throws TallystickException INVALID: {@code json_malformed}, {@code field_unknown}, {@code
   *     field_missing}, {@code field_repeated}, {@code field_type}, {@code time_malformed}, {@code
   *     id_malformed}; TOO_LARGE: {@code rows_too_many}
   */
  public static BalancesOrder read(byte[] body, String scope) {
    Long timestamp = null;
    List<String> texts = null;
    try (JsonParser json = Json.factory().createParser(body)) {
      if (json.nextToken() != JsonToken.START_OBJECT) {
        throw refused("json_malformed", "", "must be one object such as {\"ids\":[\"a\"]}");
      }
      while (json.nextToken() == JsonToken.FIELD_NAME) {
        String field = json.currentName();
        JsonToken value = json.nextToken();
        if (field.equals(AT) && timestamp == null) {
          timestamp = value == JsonToken.VALUE_NULL ? null : time(json, value);
        } else if (field.equals(IDS) && texts == null) {
          texts = texts(json, value);
        } else {
          boolean known = field.equals(AT) || field.equals(IDS);
          throw refused(
              known ? "field_repeated" : "field_unknown", field, "at and ids can each appear once");
        }
      }
      if (json.nextToken() != null) {
        throw refused("json_malformed", "", "must be a single object, with nothing after it");
      }
    } catch (JsonProcessingException broken) {
      throw refused("json_malformed", "", broken.getOriginalMessage());
    } catch (IOException never) {
      throw refused("json_malformed", "", never.getMessage());
    }
    if (texts == null || texts.isEmpty()) {
      throw refused("field_missing", IDS, "must contain at least one account");
    }
    return new BalancesOrder(
        timestamp, texts, texts.stream().map(text -> Id.parse(text, scope)).toList());
  }

  private static long time(JsonParser json, JsonToken value) throws IOException {
    if (!value.isScalarValue()) {
      throw refused("field_type", AT, "must be a time");
    }
    return Times.parseOfHistory(json.getText(), AT);
  }

  private static List<String> texts(JsonParser json, JsonToken value) throws IOException {
    if (value != JsonToken.START_ARRAY) {
      throw refused("field_type", IDS, "must be an array of accounts");
    }
    List<String> texts = new ArrayList<>();
    while (json.nextToken() != JsonToken.END_ARRAY) {
      JsonToken id = json.currentToken();
      if (id != JsonToken.VALUE_STRING && id != JsonToken.VALUE_NUMBER_INT) {
        throw refused("field_type", IDS, "must contain names and numbers");
      }
      if (texts.size() == IDS_MAX) {
        throw TallystickException.field(
            ErrorKind.TOO_LARGE,
            "rows_too_many",
            IDS,
            "",
            TallystickException.NO_ROW,
            "at most " + IDS_MAX + " accounts");
      }
      texts.add(json.getText());
    }
    return texts;
  }

  private static TallystickException refused(String code, String field, String rule) {
    return TallystickException.field(
        ErrorKind.INVALID, code, field, "", TallystickException.NO_ROW, rule);
  }
}
