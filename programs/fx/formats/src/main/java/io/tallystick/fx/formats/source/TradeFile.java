package io.tallystick.fx.formats.source;

import io.tallystick.base.TallystickException;
import io.tallystick.fx.trades.book.Action;
import io.tallystick.fx.trades.book.MessageHeading;
import io.tallystick.fx.trades.book.SettlementSystem;
import io.tallystick.fx.trades.book.SettlementTerms;
import io.tallystick.fx.trades.book.TradeMessage;
import io.tallystick.fx.trades.book.TradeRow;
import io.tallystick.fx.trades.currency.Scales;
import io.tallystick.fx.trades.load.Lines;
import io.tallystick.tables.Column;
import io.tallystick.tables.ReadOptions;
import io.tallystick.tables.Row;
import io.tallystick.tables.TableError;
import io.tallystick.tables.TableReader;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * Reads trades one by one from CSV, a spreadsheet or JSON. Memory use does not depend on the size
 * of the file.
 */
public final class TradeFile implements MessageFile {
  /** Most decimal places of a rate. */
  private static final int RATE_PLACES = 15;

  private static final String ELSEWHERE = "settled_elsewhere";

  private static final List<Column> CANCELLATIONS =
      List.of(
          Column.name("trade_id").optional(),
          Column.name("party"),
          Column.text("action"),
          Column.name("replaces").optional());

  private final TableReader table;
  private final TradeRow rows;
  private final boolean json;
  private final MessageSource source;

  /** Why the file can hold only cancellations; empty if it has the columns of trades. */
  private final Optional<TallystickException> columnsMissing;

  private long number;

  /** The latest row; null if it could not be read. */
  private Row latest;

  private TradeFile(
      Path file, TableReader table, TradeRow rows, Optional<TallystickException> columnsMissing)
      throws IOException {
    this.table = table;
    this.rows = rows;
    this.json = JsonTable.isJson(file);
    this.source = new MessageSource(file);
    this.columnsMissing = columnsMissing;
  }

  /**
   * Opens a file with the columns of {@link TradeRow#COLUMNS}, or with those of cancellations
   * alone.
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
            Column.name("broker_ref").optional(),
            Column.text(ELSEWHERE).optional().harmless(),
            Column.text("action").optional().harmless(),
            Column.name("replaces").optional().harmless());
    try {
      return new TradeFile(file, table(file, columns, options), rows, Optional.empty());
    } catch (TallystickException incomplete) {
      if (!incomplete.is(TableError.COLUMNS_INVALID) || !Files.isRegularFile(file)) {
        throw incomplete;
      }
      try {
        return new TradeFile(
            file, table(file, CANCELLATIONS, options), rows, Optional.of(incomplete));
      } catch (TallystickException neither) {
        throw incomplete;
      }
    }
  }

  private static TableReader table(Path file, List<Column> columns, ReadOptions options)
      throws IOException {
    return JsonTable.isJson(file)
        ? openJson(file, columns, options)
        : TableReader.open(file, columns, options);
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

  @Override
  public TradeMessage next() throws IOException {
    latest = null;
    Row row = table.next();
    latest = row;
    if (row == null) {
      return null;
    }
    number = json ? row.line() - 1 : row.line();
    String place = (json ? "trade " : "line ") + number;
    return Lines.at(row, place, this::message);
  }

  private TradeMessage message(Row row) {
    TradeMessage message = rows.message(column -> cell(row, column), () -> source.at(number));
    return message.stated().isEmpty()
        ? message
        : message.stating(
            SettlementTerms.in(SettlementSystem.parse(ELSEWHERE, cell(row, ELSEWHERE))));
  }

  /** An action that cannot be read counts as an amendment. */
  @Override
  public MessageHeading heading() {
    if (latest == null) {
      return MessageHeading.unknown(source.at(number));
    }
    String id = latest.raw("trade_id").strip();
    String replaces = latest.raw("replaces").strip();
    String word = latest.raw("action").strip().toLowerCase(Locale.ROOT);
    boolean isNew = replaces.isEmpty() && (word.isEmpty() || word.startsWith("new"));
    Action action = isNew ? Action.NEW : word.startsWith("canc") ? Action.CANCEL : Action.AMEND;
    return new MessageHeading(
        latest.raw("party").strip(),
        action,
        id,
        isNew || !replaces.isEmpty() ? replaces : id,
        latest.raw());
  }

  private String cell(Row row, String column) {
    if (columnsMissing.isPresent()
        && CANCELLATIONS.stream().noneMatch(known -> known.name().equals(column))) {
      throw columnsMissing.get();
    }
    return row.text(column);
  }

  @Override
  public long number() {
    return number;
  }

  @Override
  public void close() throws IOException {
    table.close();
  }
}
