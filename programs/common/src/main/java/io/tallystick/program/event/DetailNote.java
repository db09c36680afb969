package io.tallystick.program.event;

import java.util.Optional;

/** The form of a note that has a fixed prefix, and then a bank's or an operator's text, if any. */
record DetailNote(String prefix) {
  /** The detail; empty for a note of another form. */
  Optional<String> parse(String note) {
    return note.startsWith(prefix)
        ? Optional.of(note.equals(prefix) ? "" : note.substring(prefix.length() + 1))
        : Optional.empty();
  }

  String print(String detail) {
    return (prefix + ' ' + detail).strip();
  }

  static String sentence(String effect, String detail) {
    return effect + (detail.isEmpty() ? "." : " (" + detail + ").");
  }
}
