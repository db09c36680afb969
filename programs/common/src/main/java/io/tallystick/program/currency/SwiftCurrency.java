package io.tallystick.program.currency;

import java.util.Currency;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Currency codes in Swift's messages, which allow only those of ISO 4217. Offshore yuan is traded
 * as CNH, but confirmed, paid and reported as CNY.
 */
public final class SwiftCurrency {
  public static final String YUAN = "CNY";
  public static final String OFFSHORE_YUAN = "CNH";

  private static final Set<String> ISO_4217 =
      Currency.getAvailableCurrencies().stream()
          .map(Currency::getCurrencyCode)
          .collect(Collectors.toUnmodifiableSet());

  private SwiftCurrency() {}

  /** The code that a message states for a ledger's currency. */
  public static String code(String currency) {
    return currency.equals(OFFSHORE_YUAN) ? YUAN : currency;
  }

  /** False for a currency that no message can state, such as a token. */
  public static boolean hasCode(String currency) {
    return ISO_4217.contains(code(currency));
  }

  /** The currency that a message's code means to a program with these currencies. */
  public static String meant(String code, Set<String> currencies) {
    return code.equals(YUAN) && currencies.contains(OFFSHORE_YUAN) && !currencies.contains(YUAN)
        ? OFFSHORE_YUAN
        : code;
  }
}
