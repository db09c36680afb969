package io.tallystick.cards.file;

import java.util.Currency;
import java.util.Locale;

/**
 * Currencies of ISO 4217 and countries of ISO 3166 (two letters), looked up by a line's bytes
 * without allocation.
 */
final class IsoCodes {
  private static final int LETTERS = 26;

  private final String[] currencies = new String[LETTERS * LETTERS * LETTERS];
  private final String[] countries = new String[LETTERS * LETTERS];

  IsoCodes() {
    for (Currency currency : Currency.getAvailableCurrencies()) {
      put(currencies, currency.getCurrencyCode());
    }
    for (String country : Locale.getISOCountries()) {
      put(countries, country);
    }
  }

  /** The currency with this code, or null. */
  String currency(byte[] bytes, int from, int to) {
    return to - from == 3 ? at(currencies, bytes, from, to) : null;
  }

  /** The country with this code, or null. */
  String country(byte[] bytes, int from, int to) {
    return to - from == 2 ? at(countries, bytes, from, to) : null;
  }

  private static void put(String[] table, String code) {
    int index = 0;
    for (int at = 0; at < code.length(); at++) {
      index = index * LETTERS + code.charAt(at) - 'A';
    }
    table[index] = code;
  }

  private static String at(String[] table, byte[] bytes, int from, int to) {
    int index = 0;
    for (int at = from; at < to; at++) {
      int letter = bytes[at] - 'A';
      if (letter < 0 || letter >= LETTERS) {
        return null;
      }
      index = index * LETTERS + letter;
    }
    return table[index];
  }
}
