package io.tallystick.tables;

import io.tallystick.base.ErrorCode;
import io.tallystick.base.TallystickException;
import io.tallystick.tables.AmountText.Shape;
import java.math.BigDecimal;

/**
 * An amount given to a command. It is read like an amount in a table, but no other cells can
 * resolve an ambiguous mark.
 */
public final class TypedAmount {
  private static final String FIELD = "amount";
  private static final int GROUP_DIGITS = 3;
  private static final BigDecimal MINOR_MAX = BigDecimal.valueOf(Long.MAX_VALUE);

  private TypedAmount() {}

  /**
   * Minor units of an amount such as {@code 1250.00} or {@code 1'250,00}.
   *
   * @param currency the code allowed beside the digits
   * @param scale decimal places of the currency, which determine whether {@code 1.250} is ambiguous
   * @throws TallystickException INVALID, with a valid spelling
   */
  public static long minorUnits(String text, String currency, int scale) {
    AmountText amount = AmountText.of(text);
    if (amount.shape() == Shape.MALFORMED || amount.shape() == Shape.ROUNDED) {
      throw refused(
          TableError.AMOUNT_MALFORMED, text, "digits and a decimal point, such as 1250.00");
    }
    if (amount.negative()) {
      throw refused(TableError.AMOUNT_MALFORMED, text, "an amount without a sign");
    }
    if (!amount.currency().isEmpty() && !CurrencyMarks.standsFor(amount.currency(), currency)) {
      throw refused(TableError.AMOUNT_CURRENCY_DIFFERS, text, "an amount in " + currency);
    }
    BigDecimal value = new BigDecimal(amount.decimal(sign(amount, text, scale)));
    BigDecimal minor = value.stripTrailingZeros().movePointRight(scale);
    if (minor.scale() > 0) {
      throw refused(TableError.AMOUNT_INEXACT, text, places(scale));
    }
    if (minor.compareTo(MINOR_MAX) > 0) {
      throw refused(TableError.AMOUNT_TOO_LARGE, text, "at most 9223372036854775807 minor units");
    }
    return minor.longValueExact();
  }

  private static DecimalSign sign(AmountText amount, String text, int scale) {
    return switch (amount.shape()) {
      case COMMA -> DecimalSign.COMMA;
      case POINT_OR_GROUP -> {
        if (scale < GROUP_DIGITS) {
          throw ambiguous(amount, DecimalSign.POINT, text, scale);
        }
        yield DecimalSign.POINT;
      }
      case COMMA_OR_GROUP -> throw ambiguous(amount, DecimalSign.COMMA, text, scale);
      default -> DecimalSign.POINT;
    };
  }

  private static TallystickException ambiguous(
      AmountText amount, DecimalSign sign, String text, int scale) {
    String thousands =
        amount.decimal(sign == DecimalSign.POINT ? DecimalSign.COMMA : DecimalSign.POINT);
    BigDecimal decimal = new BigDecimal(amount.decimal(sign)).stripTrailingZeros();
    return refused(
        TableError.AMOUNT_AMBIGUOUS,
        text,
        decimal.scale() > scale
            ? places(scale) + ", or " + thousands + " if the mark separates thousands"
            : thousands
                + " or "
                + decimal.setScale(scale).toPlainString()
                + ": the mark may separate thousands or decimals");
  }

  private static String places(int scale) {
    return "at most " + scale + " decimal places";
  }

  private static TallystickException refused(ErrorCode code, String text, String rule) {
    return code.field(FIELD, Refusal.shortened(text), rule);
  }
}
