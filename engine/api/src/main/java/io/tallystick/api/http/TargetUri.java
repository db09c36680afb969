package io.tallystick.api.http;

import io.netty.handler.codec.http.QueryStringDecoder;
import io.netty.util.NetUtil;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The target of a request. Signatures cover {@link #path} and {@link #query}, gateways forward
 * them, and routing uses only what is decoded from them. So this must remain the only parser of
 * targets: a second one could let a signature for one path be served at another.
 *
 * <p>{@link java.net.URI} does not fit: it refuses characters that clients send unescaped, such as
 * {@code |} and {@code [}, and hosts with an underscore.
 *
 * @param hostField host and port as sent; null if the request names no host
 * @param host a name in lower case, or an IPv6 address without brackets; empty if there is none
 * @param port the scheme's default if the request names none
 * @param path as sent, with percent-encoding; at least a slash
 * @param query as sent; null if there is no question mark
 * @param segments of the path, without empty and dot segments. A final slash adds an empty one, so
 *     that a request with an empty id does not match the path of a list
 */
public record TargetUri(
    String hostField, String host, int port, String path, String query, List<String> segments) {
  private static final int PORT_MAX = 65_535;

  /** The origin form and the absolute form (RFC 9112, section 3.2). */
  private static final Pattern TARGET =
      Pattern.compile(
          "(?:(?<scheme>(?i:https?))://(?:[^/?@]*@)?(?<authority>[^/?]*)|(?=/))"
              + "(?<path>/[^?]*)?(?:\\?(?<query>.*))?");

  private static final Pattern AUTHORITY =
      Pattern.compile("(?:\\[(?<address>[0-9A-Fa-f:.]+)]|(?<name>[^:]+))(?::(?<port>[0-9]{1,5}))?");

  /** Applies after decoding, so that an escape cannot put a delimiter into {@code @authority}. */
  private static final Pattern NAME = Pattern.compile("[-\\w.~!$&'()*+,;=]+");

  /** Includes the start of a fragment, which is never part of a request. */
  private static final Pattern ILLEGAL = Pattern.compile("[^!-~]|#|%(?![0-9A-Fa-f]{2})");

  record Parameter(String name, String value) {}

  /**
   * Parses a request's target. Bytes that are not UTF-8 become U+FFFD.
   *
   * @param scheme of the connection
   * @param hostField null if there is none; ignored if the target is a complete URI
   * @return empty unless the target is a path or an HTTP URI, and its host is valid or absent
   */
  static Optional<TargetUri> parse(String scheme, String hostField, String target) {
    Matcher parts = TARGET.matcher(target);
    if (ILLEGAL.matcher(target).find() || !parts.matches()) {
      return Optional.empty();
    }
    String path = group(parts, "path", "/");
    String query = parts.group("query");
    String written = group(parts, "authority", hostField);
    int defaultPort = defaultPort(group(parts, "scheme", scheme));
    if (written == null) {
      return Optional.of(new TargetUri(null, "", defaultPort, path, query, segments(path)));
    }
    Matcher authority = AUTHORITY.matcher(written);
    if (ILLEGAL.matcher(written).find() || !authority.matches()) {
      return Optional.empty();
    }
    String address = authority.group("address");
    String host = address == null ? decode(authority.group("name")) : address;
    boolean isValid =
        address == null ? NAME.matcher(host).matches() : NetUtil.isValidIpV6Address(address);
    int port = Integer.parseInt(group(authority, "port", "0"));
    if (!isValid || port > PORT_MAX) {
      return Optional.empty();
    }
    return Optional.of(
        new TargetUri(
            written,
            host.toLowerCase(Locale.ROOT),
            port == 0 ? defaultPort : port,
            path,
            query,
            segments(path)));
  }

  /**
   * @param scheme {@code http} or {@code https}
   */
  static int defaultPort(String scheme) {
    return scheme.equalsIgnoreCase("https") ? 443 : 80;
  }

  /** Path and query as sent, for the request line of a forwarded request. */
  public String originForm() {
    return query == null ? path : path + "?" + query;
  }

  /** The host as written in a URI: an IPv6 address is in brackets. */
  String bracketedHost() {
    return host.indexOf(':') < 0 ? host : "[" + host + "]";
  }

  /** Host and port, without the port if it is the default of the connection's scheme. */
  public String authority(String scheme) {
    return port == defaultPort(scheme) ? bracketedHost() : bracketedHost() + ":" + port;
  }

  boolean hasParameters() {
    return query != null && !query.isEmpty();
  }

  /** In order, including empty and repeated ones. A plus sign is a space. */
  List<Parameter> parameters() {
    if (!hasParameters()) {
      return List.of();
    }
    return Arrays.stream(query.split("&", -1))
        .map(pair -> pair.split("=", 2))
        .map(
            pair ->
                new Parameter(
                    QueryStringDecoder.decodeComponent(pair[0]),
                    pair.length == 1 ? "" : QueryStringDecoder.decodeComponent(pair[1])))
        .toList();
  }

  private static List<String> segments(String path) {
    List<String> segments = new ArrayList<>();
    boolean endsWithSlash = false;
    for (String encoded : path.split("/", -1)) {
      String segment = decode(encoded);
      boolean isDots = segment.equals(".") || segment.equals("..");
      endsWithSlash = isDots || segment.isEmpty();
      int last = segments.size() - 1;
      if (!isDots) {
        segments.add(segment);
      } else if (segment.equals("..") && last >= 0 && !segments.get(last).isEmpty()) {
        segments.remove(last);
      }
    }
    segments.removeIf(String::isEmpty);
    if (endsWithSlash) {
      segments.add("");
    }
    return List.copyOf(segments);
  }

  /** Outside the query, a plus sign is not a space. */
  private static String decode(String encoded) {
    return QueryStringDecoder.decodeComponent(encoded.replace("+", "%2B"));
  }

  private static String group(Matcher matched, String name, String absent) {
    String text = matched.group(name);
    return text == null ? absent : text;
  }
}
