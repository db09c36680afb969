package io.tallystick.client;

import java.util.AbstractMap;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The result of {@link JsonRecord#toJson}. Only this package can add fields. */
final class JsonFields extends AbstractMap<String, Object> {
  private final Map<String, Object> fields = new LinkedHashMap<>();

  JsonFields value(String name, Object value) {
    fields.put(name, value);
    return this;
  }

  /** Omits an empty text. */
  JsonFields text(String name, String text) {
    return text.isEmpty() ? this : value(name, text);
  }

  JsonFields without(String name) {
    fields.remove(name);
    return this;
  }

  JsonFields digits(String name, long number) {
    return value(name, Long.toString(number));
  }

  JsonFields digitsUnless(long none, String name, long number) {
    return number == none ? this : digits(name, number);
  }

  JsonFields optional(String name, Optional<? extends JsonRecord> record) {
    return record.map(present -> value(name, present.toJson())).orElse(this);
  }

  JsonFields list(String name, List<? extends JsonRecord> records) {
    return value(name, records.stream().map(JsonRecord::toJson).toList());
  }

  JsonFields all(Map<String, Object> more) {
    fields.putAll(more);
    return this;
  }

  @Override
  public Set<Entry<String, Object>> entrySet() {
    return Collections.unmodifiableMap(fields).entrySet();
  }

  @Override
  public String toString() {
    return Json.textOf(fields);
  }
}
