package io.tallystick.api.status;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tallystick.api.format.Json;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;

/**
 * Unedited responses of a single node of 0.6 (commit 53eddebaa), with signed requests, an archive,
 * a witness and an open hold.
 */
public final class ReleasedResponses {
  private ReleasedResponses() {}

  /** The status that an operator sees, for a test to change. */
  public static ObjectNode status() {
    return tree("status-operator");
  }

  static ObjectNode tree(String name) {
    try {
      return (ObjectNode) Json.mapper().readTree(text(name));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  static String text(String name) throws IOException {
    try (InputStream file = ReleasedResponses.class.getResourceAsStream("0.6/" + name + ".json")) {
      return new String(file.readAllBytes(), StandardCharsets.UTF_8).strip();
    }
  }
}
