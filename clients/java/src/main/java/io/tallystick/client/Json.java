package io.tallystick.client;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.tallystick.base.TallystickException;
import io.tallystick.client.error.ClientError;
import io.tallystick.protocol.Id;
import io.tallystick.protocol.error.ProtocolError;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Reading and writing JSON trees. */
public final class Json {

  private static final ObjectMapper MAPPER = new ObjectMapper();

  private Json() {}

  /** Serialises a tree. */
  public static byte[] bytes(JsonNode tree) {
    try {
      return MAPPER.writeValueAsBytes(tree);
    } catch (JsonProcessingException e) {
      throw ClientError.JSON_FAILED.error(e.getMessage(), e);
    }
  }

  /** Writes a document. */
  @FunctionalInterface
  interface Writer {
    void write(JsonGenerator json) throws IOException;
  }

  /** Serialises a document written field by field. */
  static byte[] write(Writer document) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (JsonGenerator json = MAPPER.getFactory().createGenerator(bytes)) {
      document.write(json);
    } catch (IOException e) {
      throw ClientError.JSON_FAILED.error(e.getMessage(), e);
    }
    return bytes.toByteArray();
  }

  /** A tree as indented text. */
  public static String pretty(JsonNode tree) {
    return tree.toPrettyString();
  }

  /** The text of a field; the alternative if it is missing or null. */
  public static String text(JsonNode node, String field, String otherwise) {
    JsonNode value = node.path(field);
    return value.isMissingNode() || value.isNull() ? otherwise : value.asText();
  }

  /** The text of a field; empty if it is missing or null. */
  public static String text(JsonNode node, String field) {
    return text(node, field, "");
  }

  /** A whole number, written as a number or as digits; 0 if it is missing. */
  public static long number(JsonNode node, String field) {
    JsonNode value = node.path(field);
    if (value.isMissingNode() || value.isNull()) {
      return 0;
    }
    return value.isNumber() ? value.longValue() : number(field, value.asText());
  }

  static long number(String field, String digits) {
    try {
      return Long.parseLong(digits);
    } catch (NumberFormatException e) {
      throw ProtocolError.ANSWER_NOT_UNDERSTOOD.field(
          field, digits, "The server's answer does not hold a number where one is expected.");
    }
  }

  /** The user data of a transfer or account. */
  static UserData userData(JsonNode node) {
    String data128 = text(node, "user_data_128", "0");
    return new UserData(
        data128.equals("0") ? Id.ZERO : Id.parse(data128, Id.OPERATOR),
        Long.parseUnsignedLong(text(node, "user_data_64", "0")),
        (int) number(node, "user_data_32"));
  }

  /** The texts of an array field. */
  public static List<String> texts(JsonNode node, String field) {
    List<String> texts = new ArrayList<>();
    node.path(field).forEach(element -> texts.add(element.asText()));
    return texts;
  }

  static JsonNode parse(byte[] body, URI base) {
    JsonNode tree = parseOrNull(body);
    if (tree == null) {
      throw notJson(base);
    }
    return tree;
  }

  static TallystickException notJson(URI base) {
    return ClientError.NOT_TALLYSTICK.error(base + " did not return JSON.");
  }

  static JsonParser parser(byte[] body) throws IOException {
    return MAPPER.createParser(body);
  }

  /** Parses a tree; null if it is not JSON. */
  public static JsonNode parseOrNull(byte[] body) {
    try {
      JsonNode tree = MAPPER.readTree(body);
      return tree == null || tree.isMissingNode() ? null : tree;
    } catch (IOException e) {
      return null;
    }
  }

  static String textOf(Map<String, Object> fields) {
    return MAPPER.valueToTree(fields).toString();
  }

  /** The fields of the only object in a list that this client has written. */
  static Map<String, Object> onlyRow(byte[] list) {
    return MAPPER.convertValue(parseOrNull(list).get(0), new TypeReference<>() {});
  }
}
