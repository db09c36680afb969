package io.tallystick.tables;

import io.tallystick.tables.RawRow.CellKind;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.time.LocalDateTime;
import java.time.LocalTime;
import org.apache.poi.ss.usermodel.DateUtil;

/**
 * A spreadsheet's number as its users see it. Spreadsheets store binary numbers and display 15
 * digits: {@code 58.230000000000004} is 58.23, whereas {@code 1234567890123456789} lost its last
 * digits when it was entered.
 *
 * @param kind type of the cell
 * @param text digits with at most one point, or a date
 */
record SheetNumber(CellKind kind, String text) {
  private static final MathContext SHOWN = new MathContext(15, RoundingMode.HALF_EVEN);

  /**
   * If 15-digit rounding leaves no more digits than this, the rest can only be binary rounding
   * errors.
   */
  private static final int CLEAR_DIGITS = 12;

  private static final int TEXT_CHARS_MAX = 400;

  /**
   * Parses a stored number.
   *
   * @throws NumberFormatException if it is not a number
   */
  static SheetNumber of(String stored) {
    double value = Double.parseDouble(stored);
    if (!Double.isFinite(value) || stored.length() > TEXT_CHARS_MAX) {
      throw new NumberFormatException(stored);
    }
    if (value == 0) {
      return new SheetNumber(CellKind.NUMBER, "0");
    }
    BigDecimal exact = new BigDecimal(stored).stripTrailingZeros();
    BigDecimal shown = exact.round(SHOWN).stripTrailingZeros();
    boolean fits = exact.precision() - exact.scale() <= SHOWN.getPrecision();
    boolean clear = exact.compareTo(shown) == 0 || shown.precision() <= CLEAR_DIGITS;
    return fits && clear
        ? new SheetNumber(CellKind.NUMBER, shown.toPlainString())
        : new SheetNumber(CellKind.LONG_NUMBER, exact.toPlainString());
  }

  /**
   * Parses a day number, with an optional time of day.
   *
   * @param from1904 whether days count from 1904 instead of 1900
   */
  static SheetNumber ofDay(String stored, boolean from1904) {
    double value = Double.parseDouble(stored);
    if (value > 0 && value < 1) {
      // A time of day is calculated, not typed, so no digits can have been lost.
      BigDecimal time = new BigDecimal(stored).round(SHOWN).stripTrailingZeros();
      return new SheetNumber(CellKind.NUMBER, time.toPlainString());
    }
    if (value < 1 || !DateUtil.isValidExcelDate(value)) {
      return of(stored);
    }
    LocalDateTime time = DateUtil.getLocalDateTime(value, from1904, true);
    if (time == null) {
      return of(stored);
    }
    boolean day = time.toLocalTime().equals(LocalTime.MIDNIGHT);
    return new SheetNumber(CellKind.DATE, day ? time.toLocalDate().toString() : time.toString());
  }
}
