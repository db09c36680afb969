package io.tallystick.cards.scheme.file;

import java.util.List;

/**
 * What has become of a line so far: its record once it is parsed, its transfers or its step once it
 * is decided, and then its booking. Each of these stages may yield a {@link Rejection} instead.
 */
public interface Judged {
  /** The line in its file, from 1. */
  int line();

  /** Those of the lines that have a type, in order. */
  static <T extends Judged> List<T> only(Class<T> type, List<? extends Judged> lines) {
    return lines.stream().filter(type::isInstance).map(type::cast).toList();
  }
}
