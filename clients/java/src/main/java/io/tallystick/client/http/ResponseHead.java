package io.tallystick.client.http;

import java.io.IOException;
import java.net.ProtocolException;
import java.net.http.HttpHeaders;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The status line and fields of a response (RFC 9112).
 *
 * @param keepsAlive whether the server accepts another request on the connection
 */
public record ResponseHead(int status, HttpHeaders headers, boolean keepsAlive) {
  private static final Pattern STATUS_LINE = Pattern.compile("HTTP/1\\.([01]) ([1-9]\\d\\d)\\b");
  private static final int FIELDS_MAX = 256;

  /** Skips interim responses, such as 100 Continue. */
  static ResponseHead read(Connection connection) throws IOException {
    while (true) {
      Matcher line = STATUS_LINE.matcher(connection.readLine());
      if (!line.lookingAt()) {
        throw new ProtocolException("the response is not HTTP/1.1");
      }
      int status = Integer.parseInt(line.group(2));
      HttpHeaders headers = readFields(connection);
      if (status >= 200) {
        boolean closes = line.group(1).equals("0") || lists(headers, "Connection", "close");
        return new ResponseHead(status, headers, !closes);
      }
    }
  }

  /** Reads up to the empty line that ends a head or a trailer. */
  static HttpHeaders readFields(Connection connection) throws IOException {
    Map<String, List<String>> fields = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    for (int count = 0; count <= FIELDS_MAX; count++) {
      String line = connection.readLine();
      if (line.isEmpty()) {
        return HttpHeaders.of(fields, (name, value) -> true);
      }
      int colon = line.indexOf(':');
      // An indented line continues a folded field, and the client reads no field that long.
      if (colon > 0 && line.charAt(0) > ' ') {
        fields
            .computeIfAbsent(line.substring(0, colon).trim(), name -> new ArrayList<>())
            .add(line.substring(colon + 1));
      }
    }
    throw new ProtocolException("the response has more than " + FIELDS_MAX + " fields");
  }

  boolean isChunked() {
    return lists(headers, "Transfer-Encoding", "chunked");
  }

  private static boolean lists(HttpHeaders headers, String field, String token) {
    return String.join(",", headers.allValues(field)).toLowerCase(Locale.ROOT).contains(token);
  }
}
