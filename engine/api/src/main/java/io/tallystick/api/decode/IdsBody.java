package io.tallystick.api.decode;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.tallystick.api.error.ApiError;
import io.tallystick.api.format.Json;
import io.tallystick.api.format.TimeFields;
import io.tallystick.base.TallystickException;
import io.tallystick.protocol.Id;
import io.tallystick.protocol.error.ProtocolError;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The body of a read of many accounts or transfers: {@code {"ids":["a","b"],"limit":10}}.
 *
 * @param texts the ids as written; at least one
 * @param options the other fields that are present and not null, as text
 */
public record IdsBody(List<String> texts, List<Id> ids, Map<String, String> options) {
  private static final String IDS = "ids";

  /**
   * Decodes a body.
   *
   * @param scope the sender's scope
   * @param optional the fields that it may have besides {@code ids}
   * @throws TallystickException INVALID: {@code json_malformed}, {@code field_unknown}, {@code
   *     field_missing}, {@code field_repeated}, {@code field_type}, {@code id_malformed};
   *     TOO_LARGE: {@code rows_too_many}
   */
  public static IdsBody read(byte[] body, String scope, int idsMax, String... optional) {
    return OrderJson.read(
        Json.factory(), body, json -> read(json, scope, idsMax, List.of(optional)));
  }

  private static IdsBody read(JsonParser json, String scope, int idsMax, List<String> optional)
      throws IOException {
    List<String> texts = List.of();
    Map<String, String> options = new HashMap<>();
    Set<String> seen = new HashSet<>();
    OrderJson.begin(json, "must be one object such as {\"ids\":[\"a\"]}");
    while (json.nextToken() == JsonToken.FIELD_NAME) {
      String field = json.currentName();
      JsonToken value = json.nextToken();
      check(field, optional, seen);
      if (field.equals(IDS)) {
        texts = texts(json, value, idsMax);
      } else if (!value.isScalarValue()) {
        throw OrderJson.refused(ApiError.FIELD_TYPE, field, "must be a string or a number");
      } else if (value != JsonToken.VALUE_NULL) {
        options.put(field, json.getText());
      }
    }
    OrderJson.end(json);
    if (texts.isEmpty()) {
      throw OrderJson.refused(ApiError.FIELD_MISSING, IDS, "must contain at least one id");
    }
    return new IdsBody(texts, texts.stream().map(text -> Id.parse(text, scope)).toList(), options);
  }

  /** An optional time in nanoseconds since 1970; fails with {@code time_malformed} (INVALID). */
  public Optional<Long> time(String field) {
    return Optional.ofNullable(options.get(field))
        .map(text -> TimeFields.parseOfHistory(text, field));
  }

  /** The field {@code limit}, from 1 to a maximum; fails with {@code field_type} (INVALID). */
  public int limit(int otherwise, int max) {
    String text = options.getOrDefault("limit", Integer.toString(otherwise));
    if (!text.matches("[1-9][0-9]{0,8}") || Integer.parseInt(text) > max) {
      throw OrderJson.refused(
          ApiError.FIELD_TYPE, "limit", "must be a whole number from 1 to " + max);
    }
    return Integer.parseInt(text);
  }

  private static void check(String field, List<String> optional, Set<String> seen) {
    if (!field.equals(IDS) && !optional.contains(field)) {
      String others = optional.isEmpty() ? "" : ", " + String.join(", ", optional);
      throw OrderJson.refused(ProtocolError.FIELD_UNKNOWN, field, "the fields are " + IDS + others);
    }
    if (!seen.add(field)) {
      throw OrderJson.refused(ApiError.FIELD_REPEATED, field, "can appear only once");
    }
  }

  private static List<String> texts(JsonParser json, JsonToken value, int idsMax)
      throws IOException {
    if (value != JsonToken.START_ARRAY) {
      throw OrderJson.refused(ApiError.FIELD_TYPE, IDS, "must be an array of ids");
    }
    List<String> texts = new ArrayList<>();
    while (json.nextToken() != JsonToken.END_ARRAY) {
      JsonToken id = json.currentToken();
      if (id != JsonToken.VALUE_STRING && id != JsonToken.VALUE_NUMBER_INT) {
        throw OrderJson.refused(ApiError.FIELD_TYPE, IDS, "must contain names and numbers");
      }
      if (texts.size() == idsMax) {
        throw ProtocolError.ROWS_TOO_MANY.field(IDS, "", "at most " + idsMax + " ids");
      }
      texts.add(json.getText());
    }
    return texts;
  }
}
