package io.tallystick.cards.scheme.file;

import io.tallystick.base.TallystickException;
import io.tallystick.cards.scheme.error.ClearingError;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;

/**
 * The last line of a file, with the totals stated by its sender.
 *
 * @param records lines that begin with {@code P|} or {@code D|}
 * @param currencies totals, in the order of their codes
 * @param hash sum of each ARN's first 22 digits, modulo 10^15
 * @param digest SHA-256 of all bytes before the line, in hex
 */
record FileTrailer(long records, List<CurrencyTotal> currencies, long hash, String digest) {
  private static final int FIELDS = 5;

  static FileTrailer of(Line line) {
    if (line.fields() != FIELDS) {
      throw malformed("a trailer is T|records|totals|hash|digest");
    }
    String digest = line.text(4);
    if (!digest.matches("[0-9a-fA-F]{64}")) {
      throw malformed("digest: SHA-256 in 64 hex digits");
    }
    return new FileTrailer(
        number(line.text(1), "records"),
        currencies(line.text(2)),
        number(line.text(3), "hash"),
        digest.toLowerCase(Locale.ROOT));
  }

  private static List<CurrencyTotal> currencies(String text) {
    List<CurrencyTotal> totals = new ArrayList<>();
    for (String total : text.isEmpty() ? new String[0] : text.split(";")) {
      String[] parts = total.split(":", -1);
      if (parts.length != 4 || parts[0].length() != 3) {
        throw malformed("totals: currency:count:debits:credits, separated by semicolons");
      }
      totals.add(
          new CurrencyTotal(
              parts[0],
              number(parts[1], "count"),
              number(parts[2], "debits"),
              number(parts[3], "credits")));
    }
    totals.sort(Comparator.comparing(CurrencyTotal::currency));
    return List.copyOf(totals);
  }

  private static long number(String text, String name) {
    if (!text.matches("[0-9]{1,19}")) {
      throw malformed(name + ": digits only");
    }
    try {
      return Long.parseLong(text);
    } catch (NumberFormatException e) {
      throw malformed(name + ": too large");
    }
  }

  private static TallystickException malformed(String text) {
    return ClearingError.FILE_TRAILER_MALFORMED.error(text);
  }
}
