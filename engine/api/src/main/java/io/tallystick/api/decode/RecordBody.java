package io.tallystick.api.decode;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonFactoryBuilder;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.core.exc.StreamConstraintsException;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.exc.UnrecognizedPropertyException;
import io.tallystick.api.error.ApiError;
import io.tallystick.api.format.Json;
import io.tallystick.base.TallystickException;
import io.tallystick.protocol.error.ProtocolError;
import java.io.IOException;
import java.util.Map;
import java.util.stream.Collectors;

/** Maps a body to a record. A field that is missing or {@code null} is a null component. */
final class RecordBody {
  /** Bounds the heap that a body takes. The largest policy has about 1,250 tokens. */
  private static final int TOKENS_MAX = 4_096;

  private static final JsonFactory FACTORY =
      new JsonFactoryBuilder(Json.factory())
          .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
          .streamReadConstraints(
              Json.factory().streamReadConstraints().rebuild().maxTokenCount(TOKENS_MAX).build())
          .build();

  private RecordBody() {}

  /**
   * @throws TallystickException INVALID: {@code json_malformed}, {@code field_unknown}, {@code
   *     field_repeated}, {@code value_invalid}, {@code value_too_long}
   */
  static <T extends Record> T read(byte[] body, Class<T> type) {
    return OrderJson.read(FACTORY, body, json -> read(json, type));
  }

  private static <T> T read(JsonParser json, Class<T> type) throws IOException {
    OrderJson.begin(json, "must be one object");
    try {
      T fields = Json.mapper().readValue(json, type);
      OrderJson.end(json);
      return fields;
    } catch (JsonMappingException e) {
      throw refused(e.getCause() instanceof JsonProcessingException cause ? cause : e, field(e));
    } catch (JsonProcessingException e) {
      throw refused(e, json.getParsingContext().getCurrentName());
    }
  }

  private static TallystickException refused(JsonProcessingException e, String field) {
    String message = e.getOriginalMessage();
    if (e instanceof UnrecognizedPropertyException) {
      return OrderJson.refused(ProtocolError.FIELD_UNKNOWN, field, "is not allowed here");
    } else if (e instanceof JsonMappingException) {
      return OrderJson.refused(ProtocolError.VALUE_INVALID, field, "has the wrong JSON type");
    } else if (e instanceof StreamConstraintsException) {
      return OrderJson.refused(ApiError.VALUE_TOO_LONG, field, message);
    }
    return message.startsWith("Duplicate field")
        ? OrderJson.refused(ApiError.FIELD_REPEATED, field, message)
        : OrderJson.malformed(message);
  }

  /** Such as {@code windows.seconds}, without indexes and the keys of maps. */
  private static String field(JsonMappingException e) {
    return e.getPath().stream()
        .filter(step -> step.getFieldName() != null && !(step.getFrom() instanceof Map))
        .map(JsonMappingException.Reference::getFieldName)
        .collect(Collectors.joining("."));
  }
}
