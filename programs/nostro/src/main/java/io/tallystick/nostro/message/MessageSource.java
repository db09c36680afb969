package io.tallystick.nostro.message;

import io.tallystick.base.ErrorCode;
import io.tallystick.base.TallystickException;
import io.tallystick.nostro.error.BankError;
import io.tallystick.program.currency.MinorUnits;
import io.tallystick.program.currency.SwiftCurrency;
import io.tallystick.tables.TableError;
import java.math.BigDecimal;
import java.time.Year;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.ToIntFunction;
import java.util.regex.Pattern;

/**
 * What every reader of a file requires.
 *
 * @param name of the file, or of a place in it, for refusals
 * @param scales decimal places of a currency
 * @param currencies those of the nostro accounts
 * @param now decides the century of two-digit years
 * @param messages receives what is read
 */
record MessageSource(
    String name,
    ToIntFunction<String> scales,
    Set<String> currencies,
    Year now,
    BankMessages messages) {
  /** ISO 20022 allows 18 digits, SWIFT 15. */
  private static final int DIGITS_MAX = 24;

  /**
   * An {@code xs:decimal} may have a plus sign, and lack the digits on either side of its point.
   */
  private static final Pattern NUMBER = Pattern.compile("[+]?([0-9]+([.][0-9]*)?|[.][0-9]+)");

  /** Returns a copy for a part of this source, such as a file in an archive. */
  MessageSource part(String part) {
    return new MessageSource(name + ", " + part, scales, currencies, now, messages);
  }

  MessageSource line(int number) {
    return new MessageSource(name + " line " + number, scales, currencies, now, messages);
  }

  /** The currency that a code in the file means. */
  String currency(String code) {
    return SwiftCurrency.meant(code, currencies);
  }

  /** Parses an amount with a decimal point, or a comma as in SWIFT messages, into minor units. */
  long amount(String text, String currency) {
    String plain = text.strip().replace(',', '.');
    boolean isNumber = plain.length() <= DIGITS_MAX && NUMBER.matcher(plain).matches();
    OptionalLong minor =
        isNumber
            ? MinorUnits.exact(new BigDecimal(plain), scales.applyAsInt(currency))
            : OptionalLong.empty();
    return minor.orElseThrow(
        () ->
            refused(
                TableError.AMOUNT_MALFORMED, '"' + text + "\" is not an amount in " + currency));
  }

  TallystickException malformed(String what) {
    return refused(BankError.MESSAGE_MALFORMED, what);
  }

  TallystickException refused(ErrorCode code, String what) {
    return code.error(name + ": " + what);
  }
}
