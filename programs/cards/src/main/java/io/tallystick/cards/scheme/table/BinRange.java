package io.tallystick.cards.scheme.table;

import java.util.Locale;

/**
 * A range of card numbers by their first digits.
 *
 * @param digits number of digits of its bounds, 6 to 8
 * @param from first number of the range
 * @param to last number of the range
 * @param member issuer of the cards, or acquirer with this BIN
 * @param product the cards' product; empty for any
 * @param country of the cards, two letters
 * @param isRouted whether the issuer keeps the cards on its own host, and decides their requests
 */
public record BinRange(
    int digits, int from, int to, String member, String product, String country, boolean isRouted) {
  /** Minimum number of digits of a bound. */
  public static final int DIGITS_MIN = 6;

  /** Maximum number of digits of a bound. */
  public static final int DIGITS_MAX = 8;

  private static final int NUMBER_MAX = 99_999_999;

  static BinRange of(Row row) {
    int digits = row.required("from").length();
    if (digits < DIGITS_MIN || digits > DIGITS_MAX) {
      throw row.malformed("from", "6 to 8 digits, with the zeros in front");
    }
    if (row.required("to").length() != digits) {
      throw row.malformed("to", "as many digits as the range's beginning");
    }
    int from = (int) row.number("from", 0, NUMBER_MAX);
    int to = (int) row.number("to", from, NUMBER_MAX);
    return new BinRange(
        digits,
        from,
        to,
        row.member("member"),
        row.text("product").toUpperCase(Locale.ROOT),
        row.country("country"),
        row.isYes("routed"));
  }

  /** The first six digits of the range's first number. */
  int firstPrefix() {
    return prefix(from, digits);
  }

  /** The first six digits of the range's last number. */
  int lastPrefix() {
    return prefix(to, digits);
  }

  /** The first six digits of a number of 6 to 8 digits. */
  static int prefix(int number, int digits) {
    int prefix = number;
    for (int rest = digits; rest > DIGITS_MIN; rest--) {
      prefix /= 10;
    }
    return prefix;
  }

  String[] texts() {
    return new String[] {padded(from), padded(to), member, product, country, isRouted ? "yes" : ""};
  }

  private String padded(int number) {
    String text = Integer.toString(number);
    return "0".repeat(digits - text.length()) + text;
  }
}
