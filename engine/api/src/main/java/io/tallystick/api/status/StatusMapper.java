package io.tallystick.api.status;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.PropertyNamingStrategies;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.tallystick.base.TallystickException;
import io.tallystick.protocol.error.ProtocolError;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Optional;
import java.util.stream.Collectors;

/** Writes and reads the records of this package, by the rules in its description. */
public final class StatusMapper {
  private static final ObjectMapper MAPPER =
      JsonMapper.builder()
          .propertyNamingStrategy(PropertyNamingStrategies.SNAKE_CASE)
          .addModule(OptionalFields.module())
          .withConfigOverride(
              Optional.class,
              type ->
                  type.setIncludeAsProperty(
                      JsonInclude.Value.construct(JsonInclude.Include.NON_EMPTY, null)))
          .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
          .enable(DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES)
          .enable(DeserializationFeature.FAIL_ON_NULL_CREATOR_PROPERTIES)
          .build();

  private StatusMapper() {}

  public static void write(JsonGenerator json, Record document) throws IOException {
    MAPPER.writeValue(json, document);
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
      return MAPPER.readerFor(type).readValue(response);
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
