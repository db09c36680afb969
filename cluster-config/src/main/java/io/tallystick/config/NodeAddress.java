package io.tallystick.config;

import io.tallystick.base.CommonError;
import io.tallystick.base.TallystickException;
import java.util.Objects;

/**
 * Address of a node's remoting.
 *
 * @param host name or address at which other nodes reach it; an IPv6 address without brackets
 * @param port 1 … 65,535; for a gateway also 0, for a free port
 */
public record NodeAddress(String host, int port) {
  public static final int PORT_MAX = 65_535;

  public NodeAddress {
    Objects.requireNonNull(host, "host");
  }

  /**
   * Parses {@code HOST:PORT}; an IPv6 address is in brackets, {@code [::1]:25520}.
   *
   * @param field name for the error
   * @throws TallystickException INVALID, {@code address_malformed}
   */
  public static NodeAddress parse(String field, String text) {
    int colon = text.lastIndexOf(':');
    String host = colon < 0 ? "" : text.substring(0, colon);
    String port = text.substring(colon + 1);
    boolean bracketed = host.startsWith("[") && host.endsWith("]") && host.length() > 2;
    String bare = bracketed ? host.substring(1, host.length() - 1) : host;
    boolean hostOk = bracketed ? bare.matches("[0-9A-Fa-f:.%]+") : bare.matches("[A-Za-z0-9._-]+");
    if (!hostOk || !port.matches("[0-9]{1,5}") || outside(Integer.parseInt(port))) {
      throw malformed(
          field,
          text,
          "must be HOST:PORT such as 10.0.0.5:25520, with a port from 1 to " + PORT_MAX);
    }
    return new NodeAddress(bare, Integer.parseInt(port));
  }

  /** The error for an address that breaks the rule. */
  public static TallystickException malformed(String field, String text, String rule) {
    return CommonError.ADDRESS_MALFORMED.field(field, text, rule);
  }

  private static boolean outside(int port) {
    return port < 1 || port > PORT_MAX;
  }

  /** The form that {@link #parse} reads. */
  @Override
  public String toString() {
    return (host.indexOf(':') < 0 ? host : "[" + host + "]") + ":" + port;
  }
}
