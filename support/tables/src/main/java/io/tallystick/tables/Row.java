package io.tallystick.tables;

import io.tallystick.base.TallystickException;
import java.math.BigDecimal;
import java.time.LocalDate;

/**
 * One row. Cells are converted on demand: an ambiguous one then causes a {@code
 * TallystickException} with line, column, value and remedy, and reading can continue with the next
 * row.
 */
public final class Row {
  private final RawRow row;
  private final CellReader cells;
  private boolean shapeChecked;

  Row(RawRow row, CellReader cells) {
    this.row = row;
    this.cells = cells;
  }

  /** First line of the row, from 1; in a spreadsheet the row number. */
  public long line() {
    return row.line();
  }

  /**
   * The cell in its normal form; empty if the cell is empty or the file lacks the column.
   *
   * @param column name of a declared column
   * @throws io.tallystick.base.TallystickException INVALID; its field is the column, or empty if
   *     the whole row is malformed
   */
  public String text(String column) {
    if (!shapeChecked) {
      cells.checkShape(row);
      shapeChecked = true;
    }
    return cells.clean(row, column);
  }

  /**
   * The cell, which must not be empty.
   *
   * @throws io.tallystick.base.TallystickException also with code {@code value_missing}
   */
  public String required(String column) {
    String text = text(column);
    if (text.isEmpty()) {
      throw Refusal.cell(TableError.VALUE_MISSING, line(), column, "", "a value is required");
    }
    return text;
  }

  /** Whether the cell begins like the label of a line of totals, in one of many languages. */
  public boolean readsLikeTotals(String column) {
    return Totals.isWord(text(column));
  }

  /** An amount; null if the cell is empty. */
  public BigDecimal amount(String column) {
    String text = text(column);
    return text.isEmpty() ? null : new BigDecimal(text);
  }

  /** A date; null if the cell is empty. */
  public LocalDate date(String column) {
    String text = text(column);
    return text.isEmpty() ? null : LocalDate.parse(text);
  }

  /** The cell as written, such as {@code 0063435975}, including surrounding spaces. */
  public String raw(String column) {
    return cells.raw(row, column);
  }

  /**
   * Why a cell was refused, without line, column and value, for reports with separate columns for
   * these.
   */
  public String reason(TallystickException refusal) {
    String message = refusal.getMessage();
    boolean wholeRow = Refusal.WHOLE_ROW.equals(refusal.field());
    if (refusal.field() == null || (refusal.value() == null && !wholeRow)) {
      return message;
    }
    String place = Refusal.place(line(), refusal.field(), refusal.value());
    return message.startsWith(place) ? message.substring(place.length()) : message;
  }

  /** The whole row as written, without its line end; a spreadsheet's row as CSV. */
  public String raw() {
    return row.text();
  }
}
