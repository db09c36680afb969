package io.tallystick.cards.scheme.table;

import io.tallystick.base.TallystickException;
import io.tallystick.nostro.table.BankTableRows;
import io.tallystick.program.calendar.HolidayTable;
import io.tallystick.program.currency.Money;
import io.tallystick.program.error.ProgramError;
import io.tallystick.program.error.UnknownColumns;
import io.tallystick.tables.Column;
import io.tallystick.tables.ReadOptions;
import io.tallystick.tables.TableReader;
import io.tallystick.tables.TableSummary;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/** Reads tables from CSV files and spreadsheets. */
public final class TableFiles {
  private static final Set<String> NUMBERS =
      Set.of("ppm", "fixed", "min", "max", "fee", "stop_at", "seconds", "tolerance_ppm");
  private static final Set<String> CODES =
      Set.of("from", "to", "mcc", "reason", "days", "pay_out", "routed", "verified", "arn_digits");
  private static final Set<String> DAYS = Set.of("valid_from", "settlement_day");

  /**
   * A column of {@code caps} up to 0.8. It is safe to ignore, since {@code stop_at} is required.
   */
  private static final String FORMER_CAP = "cap";

  private static final Set<TableName> NEEDED =
      Set.of(TableName.MEMBERS, TableName.BINS, TableName.INTERCHANGE);

  /** Tables of fees: an empty field means any, so a row with only a rate is the default. */
  private static final Set<TableName> CONDITIONAL =
      Set.of(
          TableName.INTERCHANGE,
          TableName.SCHEME_FEES,
          TableName.REASONS,
          TableName.CLOSES,
          TableName.HOLDS);

  /** Columns that a file may lack: an empty field means any, or nothing. */
  private static final Set<String> OPTIONAL =
      Set.of(
          "name",
          "bic",
          "state",
          "arn_digits",
          "messages",
          "product",
          "routed",
          "kind",
          "mcc",
          "region",
          "entry",
          "valid_from",
          "fixed",
          "min",
          "max",
          "stop_at",
          "verified",
          "role",
          "dialect",
          "tolerance_ppm");

  private TableFiles() {}

  /** All rows of a file in a detected format. */
  public static List<Row> read(TableName table, Path file) throws IOException {
    return read(table, file, ReadOptions.AUTOMATIC, found -> {});
  }

  /**
   * All rows of a file.
   *
   * @param found receives the detected format and the ignored columns and rows
   * @throws TallystickException {@code table_column_unknown}, or {@code table_empty} if clearing
   *     requires rows (both INVALID)
   */
  public static List<Row> read(
      TableName table, Path file, ReadOptions form, Consumer<TableSummary> found)
      throws IOException {
    try (TableReader reader = TableReader.open(file, columns(table), form)) {
      refuseUnknownColumns(table, reader.summary());
      found.accept(reader.summary());
      List<Row> rows = rows(table, file.getFileName().toString(), reader);
      if (rows.isEmpty() && NEEDED.contains(table)) {
        throw ProgramError.TABLE_EMPTY.error(
            "it has no rows, and without any nothing can be cleared");
      }
      return rows;
    } catch (TallystickException e) {
      throw e.withMessage(file.getFileName() + ": " + e.getMessage());
    }
  }

  /** An absent condition matches everything, so one that the table cannot apply is refused too. */
  private static void refuseUnknownColumns(TableName table, TableSummary found) {
    List<String> unknown =
        found.unknownColumns().stream()
            .filter(name -> table != TableName.CAPS || !name.equalsIgnoreCase(FORMER_CAP))
            .toList();
    UnknownColumns.refuse(unknown, table.wireName(), table.columns());
  }

  /** All rows of a stored text, which may have columns that are no longer read. */
  public static List<Row> read(TableName table, InputStream in) throws IOException {
    try (TableReader reader = TableReader.open(in, columns(table), ReadOptions.AUTOMATIC)) {
      return rows(table, table.fileName(), reader);
    }
  }

  private static List<Row> rows(TableName table, String file, TableReader reader)
      throws IOException {
    List<Row> rows = new ArrayList<>();
    for (io.tallystick.tables.Row row = reader.next(); row != null; row = reader.next()) {
      Map<String, String> texts = new HashMap<>();
      for (String column : table.columns()) {
        boolean isUnlimited =
            column.equals(Caps.STOP_AT) && row.raw(column).strip().equalsIgnoreCase(Caps.NONE);
        String text = isUnlimited ? Caps.NONE : row.text(column);
        if (!text.isEmpty()) {
          texts.put(column, text);
        }
      }
      rows.add(new Row(file, (int) row.line(), Map.copyOf(texts)));
    }
    return rows;
  }

  private static List<Column> columns(TableName table) {
    return switch (table) {
      case HOLIDAYS -> HolidayTable.COLUMNS;
      case NOSTROS -> BankTableRows.nostroColumns(TableFiles::scale);
      case SETTLEMENT_INSTRUCTIONS -> BankTableRows.instructionColumns();
      default ->
          table.columns().stream()
              .map(TableFiles::column)
              .map(column -> CONDITIONAL.contains(table) ? column.emptyMeansAny() : column)
              .toList();
    };
  }

  /** Ignores unknown currencies, which are refused with their row. */
  private static int scale(String currency) {
    try {
      return Money.scale(currency);
    } catch (IllegalArgumentException unknown) {
      return 0;
    }
  }

  private static Column column(String name) {
    Column column;
    if (NUMBERS.contains(name)) {
      // Minor units and millionths have no decimals, but may have grouped digits.
      column = Column.amount(name, 0);
    } else if (DAYS.contains(name)) {
      column = Column.date(name);
    } else {
      column = CODES.contains(name) ? Column.code(name) : Column.text(name);
    }
    return OPTIONAL.contains(name) ? column.optional() : column;
  }
}
