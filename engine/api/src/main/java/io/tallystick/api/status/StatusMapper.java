package io.tallystick.api.status;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.JsonNode;
import io.tallystick.api.format.Json;
import io.tallystick.base.TallystickException;
import io.tallystick.protocol.error.ProtocolError;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.stream.Collectors;

/** Writes and reads the records of this package, by the rules in its description. */
public final class StatusMapper {
  private StatusMapper() {}

  public static void write(JsonGenerator json, Record document) throws IOException {
    Json.mapper().writeValue(json, document);
  }

  /**
   * @throws TallystickException {@code answer_not_understood} if a required field is missing, or a
   *     field has the wrong type
   */
  static <T extends Record> T read(JsonNode response, Class<T> type) {
    if (!response.isObject()) {
      throw ProtocolError.ANSWER_NOT_UNDERSTOOD.error(
          "The server's response is not a JSON object.");
    }
    try {
      return Json.mapper()
          .readerFor(type)
          .without(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
          .with(DeserializationFeature.FAIL_ON_NULL_CREATOR_PROPERTIES)
          .readValue(response);
    } catch (JsonMappingException e) {
      throw ProtocolError.ANSWER_NOT_UNDERSTOOD.error(
          "The field " + field(e) + " of the server's response is missing or malformed.", e);
    } catch (IOException e) {
      throw new UncheckedIOException("reading JSON from memory", e);
    }
  }

  /** Such as {@code witnesses/0/name}. */
  private static String field(JsonMappingException failure) {
    return failure.getPath().stream()
        .map(
            step ->
                step.getFieldName() == null
                    ? Integer.toString(step.getIndex())
                    : step.getFieldName())
        .collect(Collectors.joining("/"));
  }
}
