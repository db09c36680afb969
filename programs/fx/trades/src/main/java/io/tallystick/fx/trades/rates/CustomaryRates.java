package io.tallystick.fx.trades.rates;

import java.math.BigDecimal;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Customary dollar rates of currencies: slightly more than the range since 2010. A first rate
 * outside it is usually an error, such as an inverted one.
 */
public final class CustomaryRates {
  /** Dollars for one unit, both inclusive. */
  public record Range(BigDecimal low, BigDecimal high) {
    boolean has(BigDecimal usdRate) {
      return usdRate.compareTo(low) >= 0 && usdRate.compareTo(high) <= 0;
    }

    @Override
    public String toString() {
      return low.equals(high)
          ? low.toPlainString()
          : low.toPlainString() + " to " + high.toPlainString();
    }
  }

  private static final String RANGES =
      """
      USD 1 1
      EUR 0.93 1.55        GBP 1.03 1.80        JPY 0.005 0.015
      CHF 0.84 1.45        CAD 0.65 1.10        AUD 0.52 1.15
      NZD 0.50 0.92        SEK 0.08 0.18        NOK 0.08 0.20
      DKK 0.12 0.21        PLN 0.18 0.40        CZK 0.035 0.070
      HUF 0.0020 0.0065    MXN 0.035 0.095      BRL 0.14 0.70
      ZAR 0.045 0.165      SGD 0.65 0.90        HKD 0.12 0.14
      CNY 0.12 0.18        CNH 0.12 0.18        INR 0.0095 0.0250
      KRW 0.0006 0.0011    TWD 0.026 0.040      THB 0.023 0.038
      MYR 0.19 0.37        IDR 0.00005 0.00013  PHP 0.015 0.027
      ILS 0.22 0.42        RON 0.17 0.37        ISK 0.006 0.012
      CLP 0.0009 0.0024    COP 0.00018 0.00062  PEN 0.22 0.43
      AED 0.25 0.30        SAR 0.24 0.29        QAR 0.25 0.30
      KWD 3.0 3.9          BHD 2.4 2.9          OMR 2.4 2.8
      TRY 0.01 0.75
      """;

  private static final Map<String, Range> BY_CURRENCY = read();

  private CustomaryRates() {}

  /** The currency's range, if the rate is outside it; empty for a currency without one. */
  public static Optional<Range> exceeded(Rates.Rate rate) {
    return Optional.ofNullable(BY_CURRENCY.get(rate.currency()))
        .filter(range -> !range.has(rate.usdRate()));
  }

  private static Map<String, Range> read() {
    String[] words = RANGES.strip().split("\\s+");
    Map<String, Range> ranges = new HashMap<>();
    for (int word = 0; word < words.length; word += 3) {
      ranges.put(
          words[word], new Range(new BigDecimal(words[word + 1]), new BigDecimal(words[word + 2])));
    }
    return Map.copyOf(ranges);
  }
}
