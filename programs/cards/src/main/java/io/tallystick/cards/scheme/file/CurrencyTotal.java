package io.tallystick.cards.scheme.file;

/**
 * Totals of a file in one currency.
 *
 * @param currency three letters
 * @param count records, reversals included
 * @param debits minor units of sales and cash, and of reversed refunds
 * @param credits minor units of refunds, and of reversed sales and cash
 */
public record CurrencyTotal(String currency, long count, long debits, long credits) {
  /** The total of one record. */
  public static CurrencyTotal of(String currency, boolean isDebit, long amount) {
    return new CurrencyTotal(currency, 1, isDebit ? amount : 0, isDebit ? 0 : amount);
  }

  /** Parses the text of {@link #toString}. */
  public static CurrencyTotal parse(String text) {
    String[] parts = text.split(":");
    return new CurrencyTotal(
        parts[0], Long.parseLong(parts[1]), Long.parseLong(parts[2]), Long.parseLong(parts[3]));
  }

  /** The sum of two totals in the same currency. */
  public CurrencyTotal plus(CurrencyTotal other) {
    return new CurrencyTotal(
        currency, count + other.count, debits + other.debits, credits + other.credits);
  }

  /** The format in trailers: {@code EUR:2:75000:0}. */
  @Override
  public String toString() {
    return currency + ":" + count + ":" + debits + ":" + credits;
  }
}
