package io.tallystick.client;

import com.fasterxml.jackson.core.JsonParseException;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.JsonNode;
import io.tallystick.protocol.error.ProtocolError;
import java.io.IOException;
import java.net.URI;

/** Reads JSON token by token. A reader starts at the first token of its value. */
final class JsonStream {
  private JsonStream() {}

  interface Reader<T> {
    T read(JsonParser json) throws IOException;
  }

  /** Takes a field's value. One that it leaves unread is skipped. */
  interface Field {
    void take(String name) throws IOException;
  }

  interface Element {
    void take() throws IOException;
  }

  /** Reads the response of the server at {@code base}. */
  static <T> T read(byte[] body, URI base, Reader<T> reader) {
    try (JsonParser json = Json.parser(body)) {
      json.nextToken();
      return reader.read(json);
    } catch (IOException e) {
      throw Json.notJson(base);
    }
  }

  static <T> T read(JsonNode tree, Reader<T> reader) {
    try (JsonParser json = tree.traverse()) {
      json.nextToken();
      return reader.read(json);
    } catch (IOException e) {
      throw ProtocolError.ANSWER_NOT_UNDERSTOOD.error(e.getMessage(), e);
    }
  }

  /** Passes on the fields of an object that are not null. */
  static void fields(JsonParser json, Field field) throws IOException {
    expect(json, JsonToken.START_OBJECT);
    for (String name = json.nextFieldName(); name != null; name = json.nextFieldName()) {
      if (json.nextToken() != JsonToken.VALUE_NULL) {
        field.take(name);
        json.skipChildren();
      }
    }
  }

  static void elements(JsonParser json, Element element) throws IOException {
    expect(json, JsonToken.START_ARRAY);
    while (json.nextToken() != JsonToken.END_ARRAY) {
      element.take();
    }
  }

  /** A whole number, written as a number or as digits. */
  static long number(JsonParser json) throws IOException {
    return json.currentToken().isNumeric()
        ? json.getLongValue()
        : Json.number(json.currentName(), json.getText());
  }

  private static void expect(JsonParser json, JsonToken token) throws IOException {
    if (json.currentToken() != token) {
      throw new JsonParseException(json, "The server's response lacks " + token.asString());
    }
  }
}
