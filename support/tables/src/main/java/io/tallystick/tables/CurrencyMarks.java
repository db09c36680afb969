package io.tallystick.tables;

import java.util.Locale;
import java.util.Map;
import java.util.Set;

/** Currency symbols and codes beside amounts. */
final class CurrencyMarks {
  private static final Map<String, Set<String>> CURRENCIES_BY_SIGN =
      Map.ofEntries(
          Map.entry("€", Set.of("EUR")),
          Map.entry("£", Set.of("GBP", "GIP", "FKP", "SHP", "EGP", "LBP", "SYP")),
          Map.entry(
              "$",
              Set.of(
                  "USD", "AUD", "CAD", "NZD", "SGD", "HKD", "TWD", "MXN", "ARS", "CLP", "COP",
                  "UYU", "DOP", "JMD", "TTD", "BBD", "BMD", "BSD", "BZD", "FJD", "NAD", "XCD")),
          Map.entry("US$", Set.of("USD")),
          Map.entry("A$", Set.of("AUD")),
          Map.entry("C$", Set.of("CAD")),
          Map.entry("HK$", Set.of("HKD")),
          Map.entry("NZ$", Set.of("NZD")),
          Map.entry("S$", Set.of("SGD")),
          Map.entry("R$", Set.of("BRL")),
          Map.entry("¥", Set.of("JPY", "CNY")),
          Map.entry("₹", Set.of("INR")),
          Map.entry("₩", Set.of("KRW")),
          Map.entry("₺", Set.of("TRY")),
          Map.entry("₽", Set.of("RUB")),
          Map.entry("₪", Set.of("ILS")),
          Map.entry("₫", Set.of("VND")),
          Map.entry("₴", Set.of("UAH")),
          Map.entry("FR", Set.of("CHF")),
          Map.entry("KR", Set.of("SEK", "NOK", "DKK", "ISK")),
          Map.entry("KČ", Set.of("CZK")),
          Map.entry("ZŁ", Set.of("PLN")),
          Map.entry("FT", Set.of("HUF")),
          Map.entry("LEI", Set.of("RON")));

  private CurrencyMarks() {}

  /** Whether a symbol or code beside an amount can mean the currency. */
  static boolean standsFor(String mark, String currency) {
    String sign = mark.toUpperCase(Locale.ROOT);
    return sign.equals(currency)
        || CURRENCIES_BY_SIGN.getOrDefault(sign, Set.of()).contains(currency);
  }
}
