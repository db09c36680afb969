package io.tallystick.api.decode;

import io.tallystick.api.error.ApiError;
import io.tallystick.base.CommonError;
import io.tallystick.base.TallystickException;
import io.tallystick.protocol.error.ProtocolError;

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

  private record Fields(Scalar node, String address, String version) {}

  /**
   * Decodes a body.
   *
   * @param withAddress whether an address is required
   * @throws TallystickException INVALID: {@code field_missing}, {@code node_number_invalid}, {@code
   *     address_malformed}, and those of {@link RecordBody#read}
   */
  public static NodeOrder read(byte[] body, boolean withAddress) {
    Fields given = RecordBody.read(body, Fields.class);
    String address = given.address();
    if (!withAddress && address != null) {
      throw ProtocolError.FIELD_UNKNOWN.field(ADDRESS, address, "is not allowed here");
    }
    if (given.node() == null) {
      throw ApiError.FIELD_MISSING.field(NODE, "", "is required");
    }
    if (withAddress && address == null) {
      throw ApiError.FIELD_MISSING.field(ADDRESS, "", "is required");
    }
    if (withAddress && !address.matches("(\\[[0-9A-Fa-f:.%]+\\]|[A-Za-z0-9._-]+):[0-9]{1,5}")) {
      throw CommonError.ADDRESS_MALFORMED.field(
          ADDRESS, address, "must be host:port, such as 10.0.0.4:25520");
    }
    return new NodeOrder(
        number(NODE, given.node().text()), withAddress ? address : "", given.version());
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
