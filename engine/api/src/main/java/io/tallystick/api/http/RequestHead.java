package io.tallystick.api.http;

import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpVersion;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/** Method, target and header fields of a request, as received. */
public final class RequestHead {
  private static final Set<String> PROBED = Set.of("/health/live", "/health/ready");

  private final String method;

  // Kept only to recognise a repeated target; everything else reads the parsed one.
  private final String wireTarget;
  private final String wireHost;

  private final String scheme;
  private final TargetUri uri;
  private final HttpHeaders fields;

  private RequestHead(HttpRequest http, String scheme, String wireHost, TargetUri uri) {
    this.method = http.method().name();
    this.wireTarget = http.uri();
    this.fields = http.headers();
    this.scheme = scheme;
    this.wireHost = wireHost;
    this.uri = uri;
  }

  /**
   * Parses a request's head. The host of a complete URI replaces the Host field (RFC 9112, section
   * 3.2.2), so that the host which is checked is also the one that is verified and forwarded.
   *
   * @param before the connection's previous request, which usually had the same target; null for
   *     none
   * @return empty if the target or the host is malformed, or a required Host field is missing
   */
  static Optional<RequestHead> of(HttpRequest http, String scheme, RequestHead before) {
    String target = http.uri();
    String host = http.headers().get(HttpHeaderNames.HOST);
    boolean same =
        before != null && before.wireTarget.equals(target) && Objects.equals(before.wireHost, host);
    TargetUri uri = same ? before.uri : TargetUri.parse(scheme, host, target).orElse(null);
    if (uri == null) {
      return Optional.empty();
    }
    RequestHead head = new RequestHead(http, scheme, host, uri);
    if (host == null
        && http.protocolVersion().equals(HttpVersion.HTTP_1_1)
        && !head.isHostlessProbe()) {
      return Optional.empty();
    }
    if (!Objects.equals(host, uri.hostField())) {
      http.headers().set(HttpHeaderNames.HOST, uri.hostField());
    }
    return Optional.of(head);
  }

  /** Load balancers' probes often lack a Host field; web pages always send one. */
  boolean isHostlessProbe() {
    return uri.hostField() == null && PROBED.contains(uri.path());
  }

  public String method() {
    return method;
  }

  /** Whether the method only reads. */
  boolean reads() {
    return method.equals("GET") || method.equals("HEAD");
  }

  public String scheme() {
    return scheme;
  }

  public TargetUri uri() {
    return uri;
  }

  /** The first value of a header, whose name is case-insensitive; null if it is missing. */
  public String field(String name) {
    return fields.get(name);
  }

  public List<String> all(String name) {
    return fields.getAll(name);
  }

  public Iterable<Map.Entry<String, String>> fields() {
    return fields;
  }
}
