package io.tallystick.fx.bilateral.rules;

import io.tallystick.fx.bilateral.event.Amount;
import java.time.LocalDate;
import java.util.SortedMap;

/**
 * The nostro account from which a currency is paid. Amounts are minor units.
 *
 * @param cash after all orders under way
 * @param firstDate the first on which an order can still settle
 * @param ahead the orders that have left for dates after that, by date
 */
public record Funds(
    String nostro,
    Amount cash,
    long creditLine,
    LocalDate firstDate,
    SortedMap<LocalDate, Long> ahead) {
  /** Negative if the orders that have left lack their cover. */
  public long available() {
    return cash.minor() + creditLine;
  }

  public long totalAhead() {
    return ahead.values().stream().mapToLong(Long::longValue).sum();
  }
}
