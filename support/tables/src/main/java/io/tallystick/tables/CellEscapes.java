package io.tallystick.tables;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Decodes characters that XML cannot contain from the form that spreadsheets use, {@code _x000D_}.
 */
final class CellEscapes {
  private static final Pattern ESCAPE = Pattern.compile("_x([0-9A-Fa-f]{4})_");
  private static final int HEX = 16;

  private CellEscapes() {}

  static String decoded(String text) {
    if (!text.contains("_x")) {
      return text;
    }
    return ESCAPE
        .matcher(text)
        .replaceAll(
            escape ->
                Matcher.quoteReplacement(
                    String.valueOf((char) Integer.parseInt(escape.group(1), HEX))));
  }
}
