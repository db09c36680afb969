package io.tallystick.api.http;

import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The ids by which a caller finds its request in the log. Values of any other form are ignored, so
 * that a header can neither forge nor break a log line.
 */
final class CallerTrace {
  /** W3C Trace Context, 3.2: ids are not all zeros, and only later versions may append fields. */
  private static final Pattern TRACEPARENT =
      Pattern.compile(
          "(?!ff)(?!00.{54})([0-9a-f]{2}-(?!0{32})[0-9a-f]{32}-(?!0{16})[0-9a-f]{16}-[0-9a-f]{2})(-.*)?");

  private static final Pattern REQUEST_ID = Pattern.compile("[A-Za-z0-9._:/+=@|-]{1,128}");
  private static final List<String> REQUEST_ID_HEADERS = List.of("X-Request-Id", "Request-Id");

  private CallerTrace() {}

  /**
   * Such as {@code " traceparent=00-… request_id=4711"}; empty if the request has no valid id.
   *
   * @param header returns a header's value, or null
   */
  static String of(Function<String, String> header) {
    Matcher parent =
        TRACEPARENT.matcher(Objects.requireNonNullElse(header.apply("traceparent"), ""));
    return (parent.matches() ? " traceparent=" + parent.group(1) : "")
        + REQUEST_ID_HEADERS.stream()
            .map(header)
            .filter(id -> id != null && REQUEST_ID.matcher(id).matches())
            .findFirst()
            .map(id -> " request_id=" + id)
            .orElse("");
  }
}
