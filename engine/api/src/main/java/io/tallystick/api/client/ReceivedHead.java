package io.tallystick.api.client;

import akka.http.javadsl.model.ContentType;
import akka.http.javadsl.model.ContentTypes;
import akka.http.javadsl.model.HttpHeader;
import akka.http.javadsl.model.HttpResponse;
import akka.http.javadsl.model.StatusCodes;
import akka.http.javadsl.model.headers.RawHeader;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/** Converts status and header fields of a response to the form of the server's own responses. */
final class ReceivedHead {
  private static final String JSON = ContentTypes.APPLICATION_JSON.toString();

  /** Response fields for the client; the others concern a single connection. */
  private static final Set<String> PASSED_ON =
      Set.of(
          "retry-after",
          "cache-control",
          "allow",
          "www-authenticate",
          "x-accel-buffering",
          "tallystick-height");

  private ReceivedHead() {}

  /** A response without its body. */
  static HttpResponse of(io.netty.handler.codec.http.HttpResponse received) {
    List<HttpHeader> fields = new ArrayList<>(1);
    for (Map.Entry<String, String> field : received.headers()) {
      if (PASSED_ON.contains(field.getKey().toLowerCase(Locale.ROOT))) {
        fields.add(RawHeader.create(field.getKey(), field.getValue()));
      }
    }
    return HttpResponse.create()
        .withStatus(StatusCodes.get(received.status().code()))
        .withHeaders(fields);
  }

  static ContentType contentType(HttpHeaders fields) {
    String type = fields.get(HttpHeaderNames.CONTENT_TYPE);
    if (type == null) {
      return ContentTypes.NO_CONTENT_TYPE;
    }
    return type.equals(JSON) ? ContentTypes.APPLICATION_JSON : ContentTypes.parse(type);
  }
}
