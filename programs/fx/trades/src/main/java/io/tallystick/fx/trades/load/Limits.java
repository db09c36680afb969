package io.tallystick.fx.trades.load;

import java.util.Map;

/**
 * A member's short limits.
 *
 * @param shortByCurrency minor units by currency, 0 or more; a missing currency has a limit of 0
 * @param aggregateCents US cents for all currencies together
 */
public record Limits(Map<String, Long> shortByCurrency, long aggregateCents) {
  public Limits {
    shortByCurrency = Map.copyOf(shortByCurrency);
  }

  public long ofCurrency(String currency) {
    return shortByCurrency.getOrDefault(currency, 0L);
  }
}
