package io.tallystick.api.decode;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.tallystick.api.error.ApiError;
import io.tallystick.base.CommonError;
import io.tallystick.base.TallystickException;
import io.tallystick.protocol.error.ProtocolError;
import java.io.IOException;
import java.util.HashSet;
import java.util.Set;

/**
 * The body of a membership change: {@code {"node":4,"address":"host:port","version":"7.12"}}.
 *
 * @param node 1 … {@value #NODE_MAX}
 * @param address empty if not allowed
 * @param version of the membership to be changed; null if not given
 */
public record NodeOrder(int node, String address, String version) {
  /** Highest node number. */
  public static final int NODE_MAX = 65_535;

  private static final String NODE = "node";
  private static final String ADDRESS = "address";
  private static final String VERSION = "version";

  /**
   * Decodes a body.
   *
   * @param withAddress whether an address is required
   * @throws TallystickException INVALID: {@code json_malformed}, {@code field_unknown}, {@code
   *     field_missing}, {@code field_repeated}, {@code node_number_invalid}, {@code
   *     address_malformed}
   */
  public static NodeOrder read(byte[] body, boolean withAddress) {
    return OrderJson.read(body, json -> read(json, withAddress));
  }

  private static NodeOrder read(JsonParser json, boolean withAddress) throws IOException {
    String node = null;
    String address = null;
    String version = null;
    OrderJson.begin(json, "must be one object such as {\"node\":4}");
    Set<String> seen = new HashSet<>();
    while (json.nextToken() == JsonToken.FIELD_NAME) {
      String field = json.currentName();
      JsonToken value = json.nextToken();
      if (!seen.add(field)) {
        throw ApiError.FIELD_REPEATED.field(field, field, "can appear only once");
      }
      boolean known =
          field.equals(NODE) || field.equals(VERSION) || (withAddress && field.equals(ADDRESS));
      if (known && value == JsonToken.VALUE_NULL) {
        continue;
      }
      if (field.equals(NODE) && value.isScalarValue()) {
        node = json.getText();
      } else if (withAddress && field.equals(ADDRESS) && value == JsonToken.VALUE_STRING) {
        address = json.getText();
      } else if (field.equals(VERSION) && value == JsonToken.VALUE_STRING) {
        version = json.getText();
      } else {
        throw ProtocolError.FIELD_UNKNOWN.field(field, json.getText(), "is not allowed here");
      }
    }
    OrderJson.end(json);
    return checked(node, address, version, withAddress);
  }

  private static NodeOrder checked(
      String node, String address, String version, boolean withAddress) {
    if (node == null) {
      throw ApiError.FIELD_MISSING.field(NODE, "", "is required");
    }
    if (withAddress && address == null) {
      throw ApiError.FIELD_MISSING.field(ADDRESS, "", "is required");
    }
    if (withAddress && !address.matches("(\\[[0-9A-Fa-f:.%]+\\]|[A-Za-z0-9._-]+):[0-9]{1,5}")) {
      throw CommonError.ADDRESS_MALFORMED.field(
          ADDRESS, address, "must be host:port, such as 10.0.0.4:25520");
    }
    return new NodeOrder(number(NODE, node), withAddress ? address : "", version);
  }

  /**
   * Parses a node's number.
   *
   * @throws TallystickException INVALID, {@code node_number_invalid}
   */
  public static int number(String field, String text) {
    if (text.matches("[0-9]{1,5}")) {
      int node = Integer.parseInt(text);
      if (node >= 1 && node <= NODE_MAX) {
        return node;
      }
    }
    throw CommonError.NODE_NUMBER_INVALID.field(
        field, text, "must be a number from 1 to " + NODE_MAX);
  }
}
