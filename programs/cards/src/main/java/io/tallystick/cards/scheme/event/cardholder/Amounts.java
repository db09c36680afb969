package io.tallystick.cards.scheme.event.cardholder;

import io.tallystick.program.currency.Money;
import java.math.BigInteger;

/** Amounts in the notes and texts of events. */
public final class Amounts {
  /** An amount as {@link Money#format} prints it. */
  static final String PATTERN = "([0-9][0-9.,]{0,25})";

  private Amounts() {}

  /** The minor units of a text that matches {@link #PATTERN}, up to 2^63-1. */
  static long parse(String formatted) {
    return new BigInteger(formatted.replaceAll("[.,]", ""))
        .min(BigInteger.valueOf(Long.MAX_VALUE))
        .longValue();
  }

  public static String text(long minorUnits, String currency) {
    try {
      return Money.named(minorUnits, currency);
    } catch (IllegalArgumentException unknownCurrency) {
      return minorUnits + " minor units of an unknown currency";
    }
  }
}
