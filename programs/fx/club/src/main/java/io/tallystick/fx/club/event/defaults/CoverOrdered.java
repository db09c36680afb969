package io.tallystick.fx.club.event.defaults;

import io.tallystick.fx.trades.currency.AmountText;
import io.tallystick.fx.trades.currency.CurrencyPair;
import io.tallystick.program.event.standing.DefaultOrder;
import java.math.BigDecimal;

/**
 * Such as {@code cover D HKD 50.00 from P for SGD 10.00 at SGD/HKD 5, reference c-1}. It moves
 * exactly these two amounts, or lapses.
 *
 * @param amount of {@code currency}, which the provider pays
 * @param bought of the other currency of the pair, which the provider receives
 */
public record CoverOrdered(
    String bank,
    String currency,
    BigDecimal amount,
    String provider,
    BigDecimal bought,
    Quote quote,
    String reference)
    implements DefaultOrder {
  static final String WORD = "cover";

  static CoverOrdered parse(String note) {
    String[] parts = note.split(REFERENCE, 2);
    String[] words = parts[0].split(" ");
    return new CoverOrdered(
        words[1],
        words[2],
        new BigDecimal(words[3]),
        words[5],
        new BigDecimal(words[8]),
        new Quote(CurrencyPair.parse(words[10]), new BigDecimal(words[11])),
        parts.length == 2 ? parts[1] : "");
  }

  /** The part of the text that a clerk reads before choosing the terms. */
  public static String purpose(String bank, String missing, String sold) {
    return "Sells %s of %s to a liquidity provider, whose %s repay the debt."
        .formatted(sold, bank, missing);
  }

  public String boughtCurrency() {
    return quote.pair().other(currency);
  }

  public static String key(String bank, String reference) {
    return WORD + ' ' + bank + ' ' + reference;
  }

  @Override
  public String key() {
    return key(bank, reference);
  }

  @Override
  public String matter() {
    return key();
  }

  @Override
  public String note() {
    String paid = currency + ' ' + amount.toPlainString();
    String sold = boughtCurrency() + ' ' + bought.toPlainString();
    return "%s %s %s from %s for %s at %s".formatted(WORD, bank, paid, provider, sold, rate())
        + REFERENCE
        + reference;
  }

  @Override
  public String text() {
    return "Cover %s: %s pays %s for its %s. %s The rate is %s. Reference: %s."
        .formatted(
            bank,
            provider,
            AmountText.of(amount, currency),
            AmountText.of(bought, boughtCurrency()),
            purpose(bank, currency, boughtCurrency()),
            rate(),
            reference);
  }

  private String rate() {
    return quote.pair() + " " + quote.rate().toPlainString();
  }
}
