package io.tallystick.load.http;

import io.tallystick.base.Checks;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Map;

/** Writes HTTP/1.1 request headers. */
public final class RequestHead {
  /** Media type of JSON bodies. */
  public static final String JSON = "application/json";

  /** Media type of 128-byte transfer requests. */
  public static final String TRANSFERS = "application/vnd.tallystick.transfers";

  /** Media type of the binary answer: only the rows that are not {@code created}. */
  public static final String RESULTS = "application/vnd.tallystick.results";

  /** Path for submitting transfers. */
  public static final String PATH = "/v1/transfers";

  private static final String HOST_FIELD = "\r\nHost: ";

  /** The host is the first field, and a name has at most 253 characters. */
  private static final int HOST_WITHIN_BYTES = 1_024;

  private RequestHead() {}

  /**
   * The headers of a GET request for {@code path} with additional headers, including the empty
   * line.
   */
  public static byte[] get(URI server, String path, Map<String, String> more) {
    return bytes(
        "GET "
            + path
            + " HTTP/1.1\r\nHost: "
            + host(server)
            + "\r\nAccept: */*\r\n"
            + lines(more)
            + "\r\n");
  }

  /**
   * The headers of a POST request with a body of {@code bodyBytes} bytes, including the empty line.
   */
  public static byte[] post(
      URI server, String path, String contentType, String accept, int bodyBytes) {
    return post(server, path, contentType, accept, bodyBytes, Map.of());
  }

  /** The same with more headers. */
  public static byte[] post(
      URI server,
      String path,
      String contentType,
      String accept,
      int bodyBytes,
      Map<String, String> more) {
    return bytes(
        "POST "
            + path
            + " HTTP/1.1\r\nHost: "
            + host(server)
            + "\r\nContent-Type: "
            + contentType
            + "\r\nAccept: "
            + accept
            + "\r\nContent-Length: "
            + bodyBytes
            + "\r\n"
            + lines(more)
            + "\r\n");
  }

  /** A copy of a whole request, addressed to another server. Signatures do not cover the host. */
  public static ByteBuffer readdressed(ByteBuffer request, URI server) {
    byte[] all = new byte[request.limit()];
    request.get(0, all);
    String start =
        new String(all, 0, Math.min(all.length, HOST_WITHIN_BYTES), StandardCharsets.ISO_8859_1);
    int from = start.indexOf(HOST_FIELD) + HOST_FIELD.length();
    int to = start.indexOf('\r', from);
    Checks.that(from >= HOST_FIELD.length() && to > 0, "a request names its host");
    byte[] host = bytes(host(server));
    return ByteBuffer.allocate(all.length - (to - from) + host.length)
        .put(all, 0, from)
        .put(host)
        .put(all, to, all.length - to)
        .flip();
  }

  /** Headers as text. */
  public static String lines(Map<String, String> headers) {
    StringBuilder text = new StringBuilder();
    headers.forEach((name, value) -> text.append(name).append(": ").append(value).append("\r\n"));
    return text.toString();
  }

  private static String host(URI server) {
    return server.getPort() < 0 ? server.getHost() : server.getHost() + ":" + server.getPort();
  }

  private static byte[] bytes(String head) {
    return head.getBytes(StandardCharsets.US_ASCII);
  }
}
