package io.tallystick.api.http;

import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.TooLongHttpHeaderException;
import io.netty.handler.codec.http.TooLongHttpLineException;
import io.tallystick.api.error.ApiError;
import java.util.Set;

/** Checks a request's head before routing. */
final class HeadProblems {
  /** Maximum length of the request line in bytes: a target of 4 KiB, plus method and version. */
  static final int LINE_BYTES_MAX = 4_096 + 32;

  /** Maximum total length of all header fields, in bytes. */
  static final int FIELDS_BYTES_MAX = 8_192;

  private static final int FIELDS_MAX = 48;

  private static final Set<String> METHODS =
      Set.of("GET", "HEAD", "POST", "PUT", "PATCH", "DELETE", "OPTIONS", "TRACE", "CONNECT");

  private HeadProblems() {}

  /** The problem of an invalid head; null if there is none. */
  static Problem of(HttpRequest http) {
    if (http.decoderResult().isFailure()) {
      return unreadable(http.decoderResult().cause());
    }
    if (http.protocolVersion().majorVersion() != HttpVersion.HTTP_1_1.majorVersion()) {
      return Problem.of(
          505, ApiError.HTTP_VERSION_UNSUPPORTED.code(), "This server supports only HTTP/1.1.");
    }
    if (!METHODS.contains(http.method().name())) {
      return Problem.of(501, ApiError.METHOD_UNKNOWN.code(), "Unknown HTTP method.");
    }
    if (http.headers().size() > FIELDS_MAX) {
      return malformed("A request can have at most " + FIELDS_MAX + " header fields.");
    }
    if (http.headers().getAll(HttpHeaderNames.HOST).size() > 1) {
      return malformed("A request must have exactly one Host field.");
    }
    return null;
  }

  static Problem target() {
    return malformed(
        "The request target must be a valid path or HTTP URI without a fragment, and the Host field"
            + " must contain only a name and a port.");
  }

  static Problem late() {
    return Problem.of(
        408, ApiError.HEAD_TIMEOUT.code(), "The request's head did not arrive in time.");
  }

  private static Problem unreadable(Throwable cause) {
    if (cause instanceof TooLongHttpLineException) {
      return Problem.of(
          414, ApiError.URI_TOO_LONG.code(), "A request line can have at most 4 KiB.");
    }
    if (cause instanceof TooLongHttpHeaderException) {
      return Problem.of(
          431,
          ApiError.HEADERS_TOO_LARGE.code(),
          "All header fields together can have at most 8 KiB.");
    }
    return malformed("The request line or a header field is not valid HTTP.");
  }

  private static Problem malformed(String why) {
    return Problem.of(400, ApiError.REQUEST_MALFORMED.code(), why);
  }
}
