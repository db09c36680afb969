package io.tallystick.client;

import static io.tallystick.client.ApiClient.JSON_TYPE;

import java.nio.ByteBuffer;
import java.util.Map;

/** A request for any node. The body may be null; its first {@code length} bytes are sent. */
@SuppressWarnings("ArrayRecordComponent")
record Request(String method, String target, Map<String, String> headers, byte[] body, int length) {
  static Request of(String method, String target, String accepted) {
    return new Request(method, target, Map.of("Accept", accepted), null, 0);
  }

  static Request json(String target, byte[] body) {
    Map<String, String> headers = Map.of("Content-Type", JSON_TYPE, "Accept", JSON_TYPE);
    return new Request("POST", target, headers, body, body.length);
  }

  ByteBuffer content() {
    return body == null ? ByteBuffer.allocate(0) : ByteBuffer.wrap(body, 0, length);
  }
}
