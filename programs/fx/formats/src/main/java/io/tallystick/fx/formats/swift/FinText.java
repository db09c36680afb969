package io.tallystick.fx.formats.swift;

import io.tallystick.base.Checks;
import io.tallystick.program.currency.SwiftCurrency;
import io.tallystick.program.error.ProgramError;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.time.format.DateTimeFormatter;
import java.util.regex.Pattern;

/** Builds one outgoing FIN message, field by field. */
final class FinText {
  static final Pattern BIC = Pattern.compile("[A-Z0-9]{4}[A-Z]{2}[A-Z0-9]{2}([A-Z0-9]{3})?");
  static final String LINE_END = "\r\n";

  /** SWIFT's character set X, on one line. */
  private static final Pattern CHARACTERS = Pattern.compile("[A-Za-z0-9/?:().,'+ -]+");

  private static final int REFERENCE_CHARS_MAX = 16;
  private static final int AMOUNT_CHARS_MAX = 15;
  private static final int ACCOUNT_CHARS_MAX = 34;
  private static final int INSTITUTION_CHARS = 8;

  private final StringBuilder text = new StringBuilder();

  FinText(String type, String senderBic, String receiverBic) {
    text.append("{1:F01").append(address(senderBic, 'A')).append("0000000000}");
    text.append("{2:I").append(type).append(address(receiverBic, 'X')).append("N}");
    text.append("{4:").append(LINE_END);
  }

  /** The letter of the logical terminal stands before the branch code. */
  private static String address(String bic, char terminal) {
    String branch = bic(bic).substring(INSTITUTION_CHARS);
    return bic.substring(0, INSTITUTION_CHARS) + terminal + (branch.isEmpty() ? "XXX" : branch);
  }

  FinText field(String tag, String value) {
    text.append(':').append(tag).append(':').append(value).append(LINE_END);
    return this;
  }

  String end(boolean isPossibleDuplicate) {
    return text + "-}" + (isPossibleDuplicate ? "{5:{PDE:}}" : "");
  }

  static boolean fits(String value, int charsMax) {
    return value.length() <= charsMax
        && CHARACTERS.matcher(value).matches()
        && value.equals(value.strip());
  }

  static boolean isAccount(String value) {
    return fits(value, ACCOUNT_CHARS_MAX);
  }

  static boolean isReference(String value) {
    return fits(value, REFERENCE_CHARS_MAX) && !('/' + value + '/').contains("//");
  }

  static String reference(String value) {
    Checks.that(isReference(value), "a reference has 1 to 16 of SWIFT's characters");
    return value;
  }

  static String bic(String value) {
    Checks.that(BIC.matcher(value).matches(), "a BIC has 8 or 11 characters");
    return value;
  }

  static String date(LocalDate date) {
    return date.format(DateTimeFormatter.BASIC_ISO_DATE);
  }

  /** With the decimal comma, which SWIFT requires even without decimals. */
  static String number(BigDecimal value) {
    return value.toPlainString().replace('.', ',') + (value.scale() > 0 ? "" : ",");
  }

  /**
   * Fails with {@code value_invalid} if the amount has too many digits for the field, or its
   * currency has no code in ISO 4217.
   */
  static String amount(String tag, String currency, BigDecimal amount) {
    if (!SwiftCurrency.hasCode(currency)) {
      throw Mt300.refused(
          ProgramError.VALUE_INVALID.code(),
          tag,
          currency,
          "SWIFT allows only currencies of ISO 4217");
    }
    String digits = number(amount);
    if (digits.length() > AMOUNT_CHARS_MAX) {
      digits = number(amount.stripTrailingZeros());
    }
    if (digits.length() > AMOUNT_CHARS_MAX) {
      throw Mt300.refused(
          ProgramError.VALUE_INVALID.code(),
          tag,
          currency + digits,
          "SWIFT allows an amount 14 digits");
    }
    return SwiftCurrency.code(currency) + digits;
  }
}
