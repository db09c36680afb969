package io.tallystick.cards.scheme.file;

import java.util.EnumMap;
import java.util.Map;
import java.util.StringJoiner;

/** A record to be written. Unset fields are empty. */
public final class RecordDraft {
  private final Map<Field, String> fields = new EnumMap<>(Field.class);

  /** A draft of a first presentment. */
  public RecordDraft() {
    fields.put(Field.CYCLE, "first");
  }

  /** Sets a field and returns this draft. */
  public RecordDraft set(Field field, String value) {
    fields.put(field, value);
    return this;
  }

  /** The field's text; empty if it is not set. */
  public String get(Field field) {
    return fields.getOrDefault(field, "");
  }

  String line() {
    StringJoiner line = new StringJoiner("|", "P|", "");
    for (Field field : Field.values()) {
      line.add(get(field));
    }
    return line.toString();
  }
}
