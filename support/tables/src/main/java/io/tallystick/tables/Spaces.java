package io.tallystick.tables;

import java.text.Normalizer;

/** Removes surrounding spaces and normalises look-alike characters. */
final class Spaces {
  private static final char BYTE_ORDER_MARK = '\uFEFF';
  private static final char ZERO_WIDTH_SPACE = '\u200B';
  private static final char LAST_ASCII = 0x7F;
  private static final char FIRST_FULL_WIDTH = '\uFF01';
  private static final char LAST_FULL_WIDTH = '\uFF5E';

  private Spaces() {}

  /** Includes no-break and zero-width spaces, which are invisible around a value. */
  static boolean isSpace(char c) {
    if (c <= LAST_ASCII) {
      return c == ' ' || (c >= '\t' && c <= '\r');
    }
    return Character.isSpaceChar(c) || c == ZERO_WIDTH_SPACE || c == BYTE_ORDER_MARK;
  }

  static String strip(String text) {
    int from = 0;
    int to = text.length();
    while (from < to && isSpace(text.charAt(from))) {
      from++;
    }
    while (to > from && isSpace(text.charAt(to - 1))) {
      to--;
    }
    return text.substring(from, to);
  }

  static boolean isAscii(String text) {
    for (int i = 0; i < text.length(); i++) {
      if (text.charAt(i) > LAST_ASCII) {
        return false;
      }
    }
    return true;
  }

  /** Letters and accents in one form (NFC), so that names from a Mac match. */
  static String composed(String text) {
    return isAscii(text) ? text : Normalizer.normalize(text, Normalizer.Form.NFC);
  }

  /**
   * Replaces full-width characters by normal ones, and every kind of space by a plain one. Nothing
   * else changes: a superscript 2 of a footnote must not become a digit.
   */
  static String plain(String text) {
    if (isAscii(text)) {
      return text;
    }
    StringBuilder plain = new StringBuilder(text.length());
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      if (c >= FIRST_FULL_WIDTH && c <= LAST_FULL_WIDTH) {
        plain.append((char) (c - FIRST_FULL_WIDTH + '!'));
      } else {
        plain.append(isSpace(c) ? ' ' : c);
      }
    }
    return plain.toString();
  }
}
