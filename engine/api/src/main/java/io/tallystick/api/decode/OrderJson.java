package io.tallystick.api.decode;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import io.tallystick.api.error.ApiError;
import io.tallystick.base.ErrorCode;
import io.tallystick.base.TallystickException;
import java.io.IOException;

/** Reads bodies that are one object instead of rows. */
final class OrderJson {
  private OrderJson() {}

  interface Reader<T> {
    T read(JsonParser json) throws IOException;
  }

  /** Refuses text that is not JSON with {@code json_malformed}. */
  static <T> T read(JsonFactory factory, byte[] body, Reader<T> reader) {
    try (JsonParser json = factory.createParser(body)) {
      return reader.read(json);
    } catch (JsonProcessingException broken) {
      throw malformed(broken.getOriginalMessage());
    } catch (IOException never) {
      throw malformed(never.getMessage());
    }
  }

  static void begin(JsonParser json, String rule) throws IOException {
    if (json.nextToken() != JsonToken.START_OBJECT) {
      throw malformed(rule);
    }
  }

  static void end(JsonParser json) throws IOException {
    if (json.nextToken() != null) {
      throw malformed("must be a single object, with nothing after it");
    }
  }

  static TallystickException malformed(String rule) {
    return refused(ApiError.JSON_MALFORMED, "", rule);
  }

  static TallystickException refused(ErrorCode code, String field, String rule) {
    return code.field(field, "", rule);
  }
}
