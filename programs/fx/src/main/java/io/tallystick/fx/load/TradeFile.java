package io.tallystick.fx.load;

import io.tallystick.base.TallystickException;
import io.tallystick.fx.currency.Scales;
import io.tallystick.fx.trade.Trade;
import io.tallystick.fx.trade.TradeRow;
import io.tallystick.tables.Column;
import io.tallystick.tables.ReadOptions;
import io.tallystick.tables.Row;
import io.tallystick.tables.TableReader;
import io.tallystick.tables.TableSummary;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;

/**
 * Reads trades one by one from CSV, a spreadsheet or JSON. Memory use does not depend on the size
 * of the file.
 */
public final class TradeFile implements Closeable {
  /** Most decimal places of a rate. */
  private static final int RATE_PLACES = 15;

  private final TableReader table;
  private final TradeRow rows;
  private final boolean json;
  private long number;

  private TradeFile(TableReader table, TradeRow rows, boolean json) {
    this.table = table;
    this.rows = rows;
    this.json = json;
  }

  /**
   * Opens a file with the columns of {@link TradeRow#COLUMNS}.
   *
   * @param options format options that the reader cannot always detect
   */
  public static TradeFile open(Path file, Scales scales, TradeRow rows, ReadOptions options)
      throws IOException {
    List<Column> columns =
        List.of(
            Column.name("trade_id"),
            Column.name("party"),
            Column.name("counterparty"),
            Column.text("side"),
            Column.currency("base"),
            Column.currency("quote"),
            Column.amount("base_amount", "base", scales::of),
            Column.amount("quote_amount", "quote", scales::of),
            Column.amount("rate", RATE_PLACES),
            Column.date("trade_date"),
            Column.date("value_date").optional(),
            Column.text("tenor").optional(),
            Column.name("uti").optional(),
            Column.name("broker_ref").optional());
    if (JsonTable.isJson(file)) {
      return new TradeFile(openJson(file, columns, options), rows, true);
    }
    return new TradeFile(TableReader.open(file, columns, options), rows, false);
  }

  private static TableReader openJson(Path file, List<Column> columns, ReadOptions options)
      throws IOException {
    Path table = Files.createTempFile("tallystick-", ".trades");
    try {
      JsonTable.write(file, table);
      // The reader copies the stream to a temporary file of its own.
      try (InputStream in = Files.newInputStream(table, StandardOpenOption.DELETE_ON_CLOSE)) {
        return TableReader.open(
            in,
            columns,
            ReadOptions.AUTOMATIC
                .withDecimal(options.decimal())
                .withDateOrder(options.dateOrder()));
      }
    } finally {
      Files.deleteIfExists(table);
    }
  }

  /** The detected format of the file. */
  public TableSummary summary() {
    return table.summary();
  }

  /**
   * The next trade, or null at the end.
   *
   * @throws TallystickException if the row is invalid; reading can continue with the next one
   */
  public Trade next() throws IOException {
    Row row = table.next();
    if (row == null) {
      return null;
    }
    number = json ? row.line() - 1 : row.line();
    String place = (json ? "trade " : "line ") + number;
    return Lines.at(row, place, cells -> rows.read(cells::text));
  }

  /** The line of the latest row; in JSON the position of the trade. Both count from 1. */
  public long number() {
    return number;
  }

  @Override
  public void close() throws IOException {
    table.close();
  }
}
