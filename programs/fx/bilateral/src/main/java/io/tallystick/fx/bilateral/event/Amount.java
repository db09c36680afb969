package io.tallystick.fx.bilateral.event;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonValue;
import io.tallystick.program.currency.MinorUnits;
import io.tallystick.program.currency.Money;
import java.math.BigDecimal;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * An amount from the point of view of the desk's own bank, stored as in {@code EUR -1250.00}.
 *
 * @param minor minor units: positive if the bank receives them, negative if it pays
 * @param scale decimal places of the currency
 */
public record Amount(String currency, long minor, int scale) {
  private static final int CENTS_PLACES = 2;

  public static Amount dollars(long cents) {
    return new Amount("USD", cents, CENTS_PLACES);
  }

  /** The sum in each currency, in the order of the currencies' codes. */
  public static List<Amount> totals(Stream<Amount> amounts) {
    return List.copyOf(
        amounts
            .collect(Collectors.toMap(Amount::currency, one -> one, Amount::plus, TreeMap::new))
            .values());
  }

  /** Such as {@code EUR 100.00 and USD 110.00}: the totals, without their signs. */
  public static String sumText(Stream<Amount> amounts) {
    return totals(amounts).stream().map(one -> one.text()).collect(Collectors.joining(" and "));
  }

  @JsonCreator
  public static Amount parse(String stored) {
    String[] words = stored.split(" ");
    BigDecimal units = new BigDecimal(words[1]);
    return new Amount(words[0], units.unscaledValue().longValueExact(), units.scale());
  }

  /** Other minor units of the same currency. */
  public Amount with(long otherMinor) {
    return new Amount(currency, otherMinor, scale);
  }

  /** The sum with another amount of the same currency. */
  public Amount plus(Amount other) {
    return with(MinorUnits.add(minor, other.minor));
  }

  /** Minor units without the sign. */
  public long size() {
    return Math.abs(minor);
  }

  /** Another size in the same direction. */
  public Amount sized(long size) {
    return with(minor < 0 ? -size : size);
  }

  public BigDecimal units() {
    return BigDecimal.valueOf(minor, scale);
  }

  /** Such as {@code EUR 1,250.00}, without the sign. */
  public String text() {
    return currency + ' ' + Money.format(units().abs());
  }

  /** Such as {@code pay EUR 1,250.00}. */
  public String directed() {
    return (minor < 0 ? "pay " : "receive ") + text();
  }

  @JsonValue
  @Override
  public String toString() {
    return currency + ' ' + units().toPlainString();
  }
}
