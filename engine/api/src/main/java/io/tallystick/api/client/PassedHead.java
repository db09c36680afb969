package io.tallystick.api.client;

import io.netty.handler.codec.http.DefaultHttpHeaders;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;
import io.tallystick.api.http.ApiRequest;
import io.tallystick.api.http.Hop;
import io.tallystick.api.http.RequestHead;
import io.tallystick.protocol.signature.CoveredComponents;
import java.net.URI;
import java.util.Arrays;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Builds the header fields of a forwarded request. Fields covered by its signature stay unchanged.
 */
final class PassedHead {
  /** Fields that concern a single connection, or are rewritten. */
  private static final Set<String> NOT_PASSED_ON =
      Set.of(
          "connection",
          "keep-alive",
          "te",
          "trailer",
          "transfer-encoding",
          "upgrade",
          "proxy-authorization",
          "proxy-connection",
          "expect",
          "content-length",
          "tallystick-hop");

  /** Signature components that contain the server's name. */
  private static final Set<String> NAMES_SERVER = Set.of("host", "@authority");

  private static final String TIMEOUT = "request-timeout";

  private PassedHead() {}

  /**
   * The fields for a node.
   *
   * @param leftMs time until the request's deadline, forwarded to the node; 0 for none
   * @param hop identifies the gateway, see {@link Hop}
   */
  static HttpHeaders of(URI node, RequestHead head, long leftMs, String hop) {
    Set<String> covered = CoveredComponents.of(head.all("signature-input"));
    // A signed host name must arrive unchanged; the node accepts it if it is one of its own names.
    boolean ownName = covered.stream().anyMatch(NAMES_SERVER::contains);
    Set<String> ofConnection = namedInConnection(head);
    HttpHeaders fields = new DefaultHttpHeaders();
    for (Map.Entry<String, String> field : head.fields()) {
      String name = field.getKey().toLowerCase(Locale.ROOT);
      boolean passes =
          switch (name) {
            case "host" -> ownName;
            case TIMEOUT -> covered.contains(TIMEOUT);
            default -> !NOT_PASSED_ON.contains(name) && !ofConnection.contains(name);
          };
      if (passes) {
        fields.add(field.getKey(), field.getValue());
      }
    }
    if (!ownName) {
      fields.set(HttpHeaderNames.HOST, node.getRawAuthority());
    }
    if (leftMs > 0 && !covered.contains(TIMEOUT)) {
      fields.set(ApiRequest.TIMEOUT_HEADER, leftMs);
    }
    return fields.set(Hop.HEADER, hop);
  }

  /**
   * Fields listed in the header {@code Connection}, which apply only to the sender's connection
   * (RFC 9110, 7.6.1).
   */
  private static Set<String> namedInConnection(RequestHead head) {
    return head.all("connection").stream()
        .flatMap(line -> Arrays.stream(line.split(",")))
        .map(name -> name.strip().toLowerCase(Locale.ROOT))
        .collect(Collectors.toSet());
  }
}
