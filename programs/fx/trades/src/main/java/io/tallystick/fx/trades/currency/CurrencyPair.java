package io.tallystick.fx.trades.currency;

import io.tallystick.base.TallystickException;
import io.tallystick.fx.trades.error.TradeError;

/** A currency pair. The rate is the price of one unit of {@code base} in {@code quote}. */
public record CurrencyPair(String base, String quote) {

  private static final int CODE_CHARS_MAX = 16;
  private static final int ISO_LETTERS = 3;

  public CurrencyPair {
    if (!isCode(base) || !isCode(quote) || base.equals(quote)) {
      throw malformed(base + "/" + quote);
    }
  }

  /** An upper-case letter, then also digits and {@code . _ -}. */
  private static boolean isCode(String text) {
    boolean isCode = !text.isEmpty() && text.length() <= CODE_CHARS_MAX && isLetter(text.charAt(0));
    for (int at = 1; isCode && at < text.length(); at++) {
      char c = text.charAt(at);
      isCode = isLetter(c) || (c >= '0' && c <= '9') || c == '.' || c == '_' || c == '-';
    }
    return isCode;
  }

  private static boolean isLetter(char c) {
    return c >= 'A' && c <= 'Z';
  }

  /** Reads {@code EUR/USD}, or {@code EURUSD} of two codes with three letters. */
  public static CurrencyPair parse(String text) {
    int slash = text.indexOf('/');
    if (slash >= 0) {
      return new CurrencyPair(text.substring(0, slash), text.substring(slash + 1));
    }
    if (text.length() != 2 * ISO_LETTERS) {
      throw malformed(text);
    }
    return new CurrencyPair(text.substring(0, ISO_LETTERS), text.substring(ISO_LETTERS));
  }

  /** Whether the currency is one of the two. */
  public boolean has(String currency) {
    return base.equals(currency) || quote.equals(currency);
  }

  /** The other currency of the pair. */
  public String other(String currency) {
    return base.equals(currency) ? quote : base;
  }

  /** The inverse pair. */
  public CurrencyPair inverse() {
    return new CurrencyPair(quote, base);
  }

  @Override
  public String toString() {
    return base + "/" + quote;
  }

  private static TallystickException malformed(String text) {
    return TradeError.CURRENCY_PAIR_MALFORMED.field(
        "pair", text, "two different currencies, such as EUR/USD");
  }
}
