package io.tallystick.tables;

import io.tallystick.base.TallystickException;
import io.tallystick.tables.RawRow.CellKind;
import java.time.LocalDate;

/**
 * The order of day and month in one column. A first pass shows it every cell: unambiguous cells
 * settle the order of ambiguous ones.
 */
final class DateColumn {
  private static final int ISO_CHARS = "2026-04-06".length();

  private final Column column;
  private final DateOrder given;
  private boolean dayFirstSeen;
  private boolean monthFirstSeen;

  /**
   * @param given the order set by the caller, or null
   */
  DateColumn(Column column, DateOrder given) {
    this.column = column;
    this.given = given;
  }

  /** Takes a cell into account in the first pass. */
  void see(String text) {
    if (given == null && !isIso(text)) {
      DateText date = DateText.of(text);
      if (date != null) {
        dayFirstSeen |= date.showsDayFirst();
        monthFirstSeen |= date.showsMonthFirst();
      }
    }
  }

  /** Whether a text has the form {@code 2026-04-06}; the date may be invalid. */
  private static boolean isIso(String text) {
    if (text.length() != ISO_CHARS || text.charAt(4) != '-' || text.charAt(7) != '-') {
      return false;
    }
    for (int i = 0; i < ISO_CHARS; i++) {
      char c = text.charAt(i);
      if (i != 4 && i != 7 && (c < '0' || c > '9')) {
        return false;
      }
    }
    return true;
  }

  /**
   * The date in the form {@code 2026-04-06}.
   *
   * @throws TallystickException if the text is not a date, or is ambiguous
   */
  String clean(long line, String text, CellKind is) {
    if (is == CellKind.DATE) {
      return text.substring(0, ISO_CHARS);
    }
    DateText written = DateText.of(text);
    LocalDate date = null;
    if (written != null) {
      DateOrder order = written.known() == null ? orderOf(written) : DateOrder.YMD;
      if (order == null) {
        throw Refusal.cell(
            TableError.DATE_AMBIGUOUS,
            line,
            column.name(),
            text,
            "day and month are ambiguous; set --date-order dmy or mdy");
      }
      date = written.in(order);
    }
    if (date == null) {
      throw Refusal.cell(
          TableError.DATE_INVALID, line, column.name(), text, "expected a date such as 2026-04-06");
    }
    return date.toString();
  }

  /** The order of day and month in a date; null if nothing settles it. */
  private DateOrder orderOf(DateText date) {
    if (given != null) {
      return given;
    }
    if (date.showsDayFirst() || date.showsMonthFirst()) {
      return date.showsDayFirst() ? DateOrder.DMY : DateOrder.MDY;
    }
    if (dayFirstSeen != monthFirstSeen && !date.shortYear()) {
      return dayFirstSeen ? DateOrder.DMY : DateOrder.MDY;
    }
    // Dates with points between the numbers put the day first in every country.
    boolean customary = date.byPoints() && !monthFirstSeen;
    return customary || isSameInBothOrders(date) ? DateOrder.DMY : null;
  }

  private static boolean isSameInBothOrders(DateText date) {
    LocalDate dayFirst = date.in(DateOrder.DMY);
    return !date.shortYear() && dayFirst != null && dayFirst.equals(date.in(DateOrder.MDY));
  }
}
