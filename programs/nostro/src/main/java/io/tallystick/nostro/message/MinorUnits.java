package io.tallystick.nostro.message;

import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import java.math.BigDecimal;
import java.util.function.ToIntFunction;
import java.util.regex.Pattern;

/** Parses amounts in messages to minor units. */
final class MinorUnits {
  /** ISO 20022 allows 18 digits, SWIFT 15. */
  private static final int DIGITS_MAX = 24;

  /**
   * An {@code xs:decimal} may have a plus sign, and lack the digits on either side of its point.
   */
  private static final Pattern NUMBER = Pattern.compile("[+]?([0-9]+([.][0-9]*)?|[.][0-9]+)");

  private final ToIntFunction<String> scales;

  /**
   * A reader.
   *
   * @param scales decimal places of a currency
   */
  MinorUnits(ToIntFunction<String> scales) {
    this.scales = scales;
  }

  /** Parses an amount with a decimal point, or a comma as in SWIFT messages. */
  long read(String text, String currency, String where) {
    String plain = text.strip().replace(',', '.');
    boolean isNumber = plain.length() <= DIGITS_MAX && NUMBER.matcher(plain).matches();
    try {
      if (isNumber) {
        return new BigDecimal(plain).movePointRight(scales.applyAsInt(currency)).longValueExact();
      }
    } catch (ArithmeticException tooExact) {
      // Handled below: a bank cannot book fractions of a minor unit.
    }
    throw TallystickException.of(
        ErrorKind.INVALID,
        "amount_malformed",
        where + ": \"" + text + "\" is not an amount in " + currency);
  }
}
