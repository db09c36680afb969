package io.tallystick.tables;

import io.tallystick.base.ErrorCode;
import io.tallystick.base.TallystickException;
import io.tallystick.tables.AmountText.Shape;
import io.tallystick.tables.RawRow.CellKind;
import java.util.function.Supplier;

/**
 * The decimal sign of one column of amounts. A first pass shows it every cell: unambiguous cells
 * settle the format of ambiguous ones.
 */
final class AmountColumn {
  private static final int GROUP_DIGITS = 3;

  private final Column column;
  private final DecimalSign given;
  private boolean pointSeen;
  private boolean commaSeen;

  /**
   * @param given the decimal sign set by the caller, or null
   */
  AmountColumn(Column column, DecimalSign given) {
    this.column = column;
    this.given = given;
  }

  /** Takes a cell into account in the first pass. */
  void see(String text) {
    if (given == null && !text.isEmpty() && !(pointSeen && commaSeen)) {
      Shape shape = AmountText.of(text).shape();
      pointSeen |= shape == Shape.POINT;
      commaSeen |= shape == Shape.COMMA;
    }
  }

  /**
   * The amount as digits with at most one point.
   *
   * @param currency supplies the row's currency; evaluated only if needed
   * @throws TallystickException if the text is not an amount, or is ambiguous
   */
  String clean(long line, String text, CellKind is, Supplier<String> currency) {
    if (is == CellKind.NUMBER) {
      return text;
    }
    AmountText amount = AmountText.of(text);
    if (amount.shape() == Shape.ROUNDED || is == CellKind.LONG_NUMBER) {
      throw refused(
          TableError.AMOUNT_ROUNDED,
          line,
          text,
          "the spreadsheet rounded this number; display all its digits there and save again");
    }
    if (amount.shape() == Shape.MALFORMED || is == CellKind.DATE) {
      throw refused(TableError.AMOUNT_MALFORMED, line, text, "expected an amount such as 1700.05");
    }
    if (contradicts(amount.shape())) {
      throw refused(
          TableError.AMOUNT_MALFORMED, line, text, "the decimal sign differs from --decimal");
    }
    if (!amount.currency().isEmpty()) {
      checkCurrency(line, text, amount.currency(), currency.get());
    }
    DecimalSign sign = signOf(amount.shape(), currency);
    if (sign == null) {
      throw refused(
          TableError.AMOUNT_AMBIGUOUS,
          line,
          text,
          "the mark may separate decimals or thousands, and no other amount in the column settles"
              + " it; write decimals, such as 1250.00, or add --decimal point or --decimal comma");
    }
    return amount.decimal(sign);
  }

  private boolean contradicts(Shape shape) {
    return (given == DecimalSign.POINT && shape == Shape.COMMA)
        || (given == DecimalSign.COMMA && shape == Shape.POINT);
  }

  private void checkCurrency(long line, String text, String mark, String currency) {
    if (!CurrencyMarks.standsFor(mark, currency)) {
      throw refused(
          TableError.AMOUNT_CURRENCY_DIFFERS,
          line,
          text,
          currency.isEmpty()
              ? "no column confirms this currency; remove it"
              : "the row's currency is " + currency);
    }
  }

  private DecimalSign signOf(Shape shape, Supplier<String> currency) {
    return switch (shape) {
      case COMMA -> DecimalSign.COMMA;
      case POINT_OR_GROUP, COMMA_OR_GROUP -> decided(shape, currency);
      default -> DecimalSign.POINT;
    };
  }

  /** The decimal sign for an ambiguous amount; null if nothing settles it. */
  private DecimalSign decided(Shape shape, Supplier<String> currency) {
    if (given != null) {
      return given;
    }
    if (pointSeen != commaSeen) {
      return pointSeen ? DecimalSign.POINT : DecimalSign.COMMA;
    }
    if (pointSeen || shape == Shape.COMMA_OR_GROUP) {
      return null;
    }
    // In currencies with three or more decimal places, 1.250 is a normal amount. The separator
    // between cells is no evidence: German browser-based spreadsheets save one thousand as 1.250 in
    // comma-separated files.
    return column.scale(currency.get()) >= GROUP_DIGITS ? DecimalSign.POINT : null;
  }

  private TallystickException refused(ErrorCode code, long line, String text, String rule) {
    return Refusal.cell(code, line, column.name(), text, rule);
  }
}
