package io.tallystick.fx.trades.currency;

import io.tallystick.program.currency.Money;
import java.math.BigDecimal;
import java.util.Map;
import java.util.stream.Collectors;

/** Amounts in a sentence, such as "6,000.00 HKD". */
public final class AmountText {
  private AmountText() {}

  /** Whole units, with as many decimal places as the number has. */
  public static String of(BigDecimal units, String currency) {
    return Money.format(units) + ' ' + currency;
  }

  /** Whole units by currency, joined by "and". */
  public static String of(Map<String, BigDecimal> amounts) {
    return amounts.entrySet().stream()
        .map(one -> of(one.getValue(), one.getKey()))
        .collect(Collectors.joining(" and "));
  }
}
