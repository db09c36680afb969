package io.tallystick.tables;

import io.tallystick.tables.AmountText.Shape;
import io.tallystick.tables.Column.Kind;
import io.tallystick.tables.RawRow.CellKind;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/**
 * Recognises lines of totals. A row with all required cells is never one, whatever it says; any
 * other row would be unusable anyway.
 */
final class Totals {
  private static final Set<String> WORDS = Set.of("sum", "sums", "suma", "summa", "σ", "ialt");
  private static final List<String> BEGINNINGS =
      List.of(
          "total",
          "subtotal",
          "grandtotal",
          "summe",
          "gesamt",
          "zwischensumme",
          "somme",
          "totaal",
          "endsumme",
          "celkem",
          "součet",
          "spolu",
          "razem",
          "łącznie",
          "ogółem",
          "összesen",
          "yhteensä",
          "samtals",
          "ukupno",
          "skupaj",
          "toplam",
          "σύνολο",
          "итого",
          "всего",
          "разом",
          "всього",
          "общо",
          "合計",
          "合计",
          "总计",
          "總計",
          "합계");
  private static final int CURRENCY_CHARS = 3;

  private final List<Column> columns;
  private final Header header;

  Totals(List<Column> columns, Header header) {
    this.columns = columns;
    this.header = header;
  }

  /**
   * Whether a row must be a line of totals, dashes or similar. If an empty cell means any value, a
   * row with only numbers is a rule, unless it has a word such as "Total".
   */
  boolean isTotals(RawRow row) {
    return row.problem() == null && lacksSomething(row) && (isRuling(row) || holdsSums(row));
  }

  private boolean lacksSomething(RawRow row) {
    for (int i = 0; i < columns.size(); i++) {
      Column column = columns.get(i);
      if (column.isRequired()
          && column.kind() != Kind.AMOUNT
          && column.kind() != Kind.CURRENCY
          && row.isBlank(header.place(i))) {
        return true;
      }
    }
    return false;
  }

  private static boolean isRuling(RawRow row) {
    return row.text().codePoints().noneMatch(Character::isLetterOrDigit);
  }

  private boolean holdsSums(RawRow row) {
    boolean word = false;
    boolean amountsOnly = true;
    for (int i = 0; i < row.cells(); i++) {
      String cell = Spaces.strip(row.cell(i));
      if (cell.isEmpty()) {
        continue;
      }
      if (isWord(cell)) {
        word = true;
      } else if (!isCurrency(cell) && !isNumber(cell) && row.kind(i) != CellKind.ERROR) {
        return false;
      }
      amountsOnly &= isAmountColumn(i);
    }
    return word || (amountsOnly && columns.stream().noneMatch(Column::isAnyWhereEmpty));
  }

  private boolean isAmountColumn(int place) {
    for (int i = 0; i < columns.size(); i++) {
      if (header.place(i) == place) {
        return columns.get(i).kind() == Kind.AMOUNT;
      }
    }
    return false;
  }

  static boolean isWord(String cell) {
    StringBuilder letters = new StringBuilder();
    cell.codePoints().filter(Character::isLetter).forEach(letters::appendCodePoint);
    String word = letters.toString().toLowerCase(Locale.ROOT);
    return WORDS.contains(word) || BEGINNINGS.stream().anyMatch(word::startsWith);
  }

  private static boolean isCurrency(String cell) {
    return cell.length() == CURRENCY_CHARS && cell.chars().allMatch(Character::isUpperCase);
  }

  private static boolean isNumber(String cell) {
    return AmountText.of(cell).shape() != Shape.MALFORMED;
  }
}
