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
 * @param announced our own funding that is not cash yet, by value date
 */
public record Funds(
    String nostro,
    Amount cash,
    long creditLine,
    LocalDate firstDate,
    SortedMap<LocalDate, Long> ahead,
    SortedMap<LocalDate, Long> announced) {
  /** Negative if the orders that have left lack their cover. */
  public long available() {
    return cash.minor() + creditLine;
  }

  /** The announced funding whose value date is not after a date. */
  public long announcedBy(LocalDate date) {
    return announced.headMap(date.plusDays(1)).values().stream().mapToLong(Long::longValue).sum();
  }

  public long totalAhead() {
    return ahead.values().stream().mapToLong(Long::longValue).sum();
  }
}
