package io.tallystick.client;

import java.util.Map;

/** A record that can be logged, or returned to a service's own callers, as JSON. */
public interface JsonRecord {
  /**
   * The record with the HTTP API's field names. Amounts and timestamps are strings of digits, since
   * JavaScript rounds numbers above 2^53. Fields without a value are omitted.
   *
   * @return an unmodifiable map of strings, small numbers, booleans, lists and maps, which any JSON
   *     library can write. Its {@code toString} is the JSON text
   */
  Map<String, Object> toJson();
}
