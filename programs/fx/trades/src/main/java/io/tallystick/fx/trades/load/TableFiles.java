package io.tallystick.fx.trades.load;

import io.tallystick.base.ErrorCode;
import io.tallystick.base.TallystickException;
import io.tallystick.fx.trades.currency.Scales;
import io.tallystick.fx.trades.error.DeskError;
import io.tallystick.fx.trades.ledger.TableVersions;
import io.tallystick.program.error.ProgramError;
import io.tallystick.program.error.UnknownColumns;
import io.tallystick.tables.Column;
import io.tallystick.tables.DecimalSign;
import io.tallystick.tables.ReadOptions;
import io.tallystick.tables.Row;
import io.tallystick.tables.TableReader;
import io.tallystick.tables.TableWriter;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Files of the desk's tables, by table name, each with its format options. */
public final class TableFiles {
  static final String MEMBERS = "members";

  /** Optional table: the matching cut-off and tolerance. */
  static final String MATCHING = "matching";

  /** Optional table: corrections to the calendars. */
  public static final String HOLIDAYS = "holidays";

  /** Optional table: the desk's nostro accounts. */
  public static final String NOSTROS = "nostros";

  /** Optional table: members' settlement instructions. */
  public static final String INSTRUCTIONS = "settlement-instructions";

  /** Optional table: the hours that {@code fx serve} keeps. */
  public static final String DAY = "day";

  /** Optional table: the banks' FIX sessions. */
  public static final String FIX_SESSIONS = "fix-sessions";

  /** Optional table: what venues call the members. */
  public static final String VENUE_NAMES = "venue-names";

  /** Optional table: the bank whose own desk this is. Without a row, the desk is a club. */
  public static final String OWN_BANK = TableVersions.OWN_BANK;

  /** Optional table: with whom a bank's own desk nets. */
  static final String NETTING = "netting";

  /** Optional table: the trades that a bank's own desk leaves to another system. */
  static final String SETTLED_ELSEWHERE = "settled-elsewhere";

  /** Names of the tables. The files end with {@code .csv} or {@code .xlsx}. */
  public static final List<String> NAMES =
      List.of(
          MEMBERS,
          "limits",
          "rates",
          "currencies",
          MATCHING,
          HOLIDAYS,
          NOSTROS,
          INSTRUCTIONS,
          DAY,
          FIX_SESSIONS,
          VENUE_NAMES,
          OWN_BANK,
          NETTING,
          SETTLED_ELSEWHERE);

  /** The format written by {@link #text}. */
  public static final ReadOptions PLAIN = ReadOptions.AUTOMATIC.withDecimal(DecimalSign.POINT);

  private static final List<String> ENDINGS = List.of(".csv", ".xlsx");

  /** Excludes hidden files and lock files, which begin with a tilde. */
  private static final Pattern MAY_BE_TABLE =
      Pattern.compile("(?i)[^.~].*\\.(csv|tsv|txt|xls.?|ods)");

  private record Table(Path file, ReadOptions form) {}

  private final Map<String, Table> tables;

  private TableFiles(Map<String, Table> tables) {
    this.tables = tables;
  }

  /** The tables in a folder, whatever the case of their names. Fails if a table is there twice. */
  public static TableFiles of(Path folder, ReadOptions form) throws IOException {
    Map<String, Table> tables = new LinkedHashMap<>();
    List<Path> files = files(folder);
    for (String name : NAMES) {
      for (Path file : files) {
        if (ENDINGS.stream().anyMatch(ending -> isNamed(file, name + ending))
            && tables.put(name, new Table(file, form)) != null) {
          throw refused(
              DeskError.TABLE_TWICE, name, "two files have this name: remove one of them");
        }
      }
    }
    return new TableFiles(tables);
  }

  /** Other files in a folder that may have been intended as tables. */
  public static List<String> passedOver(Path folder) throws IOException {
    Set<Path> tables =
        of(folder, ReadOptions.AUTOMATIC).tables.values().stream()
            .map(Table::file)
            .collect(Collectors.toSet());
    return files(folder).stream()
        .filter(file -> !tables.contains(file))
        .map(file -> file.getFileName().toString())
        .filter(name -> MAY_BE_TABLE.matcher(name).matches())
        .toList();
  }

  private static boolean isNamed(Path file, String name) {
    return file.getFileName().toString().equalsIgnoreCase(name);
  }

  private static List<Path> files(Path folder) throws IOException {
    if (!Files.isDirectory(folder)) {
      return List.of();
    }
    try (Stream<Path> files = Files.list(folder)) {
      return files.filter(Files::isRegularFile).sorted().toList();
    }
  }

  /** Copies of tables, as written by {@link #text}. */
  public static TableFiles copies(Path folder, Set<String> names) {
    Map<String, Table> tables = new LinkedHashMap<>();
    names.forEach(name -> tables.put(name, new Table(folder.resolve(name + ".csv"), PLAIN)));
    return new TableFiles(tables);
  }

  /** These tables, completed with missing ones from others. */
  public TableFiles or(TableFiles others) {
    Map<String, Table> all = new LinkedHashMap<>(others.tables);
    all.putAll(tables);
    return new TableFiles(all);
  }

  /** Names of the tables present. */
  public Set<String> names() {
    return tables.keySet();
  }

  <T> List<T> read(String name, List<Column> columns, Function<Row, T> read) throws IOException {
    Table table = tables.get(name);
    if (table == null) {
      throw refused(
          DeskError.TABLE_MISSING, name, "there is neither " + name + ".csv nor " + name + ".xlsx");
    }
    try {
      return Lines.read(table.file, columns, table.form, read);
    } catch (TallystickException e) {
      throw e.withMessage(fileName(name) + ": " + e.getMessage());
    }
  }

  /** The same; a table that is missing has no rows. */
  <T> List<T> readIfThere(String name, List<Column> columns, Function<Row, T> read)
      throws IOException {
    return tables.containsKey(name) ? read(name, columns, read) : List.of();
  }

  void refuseUnknownColumns(String name, Scales scales) throws IOException {
    List<Column> columns = TableColumns.of(name, scales);
    try (TableReader table = TableReader.open(file(name), columns, tables.get(name).form)) {
      UnknownColumns.refuse(
          table.summary().unknownColumns(),
          fileName(name),
          columns.stream().map(Column::name).toList());
    }
  }

  /** The name of a table's file, such as {@code rates.xlsx}. */
  public String fileName(String name) {
    Table table = tables.get(name);
    return table == null ? name + ".csv" : table.file.getFileName().toString();
  }

  /** Reads a table and fails if it has no rows. */
  <T> List<T> readSome(String name, List<Column> columns, Function<Row, T> read)
      throws IOException {
    List<T> values = read(name, columns, read);
    if (values.isEmpty()) {
      throw refused(ProgramError.TABLE_EMPTY, fileName(name), "it has no rows");
    }
    return values;
  }

  /** A table as normalised CSV, independent of the format of its file. */
  public String text(String name, Scales scales) throws IOException {
    List<Column> columns = TableColumns.of(name, scales);
    List<String> titles = new ArrayList<>();
    for (Column column : columns) {
      String title = column.name();
      if (!TableColumns.OPTIONAL.getOrDefault(name, Set.of()).contains(title)
          || read(name, columns, row -> row.text(title).isEmpty()).contains(false)) {
        titles.add(title);
      }
    }
    StringWriter text = new StringWriter();
    try (TableWriter out = TableWriter.plain(text)) {
      out.row(titles.toArray(String[]::new));
      for (String[] cells :
          read(
              name,
              columns,
              row -> titles.stream().map(title -> cell(name, row, title)).toArray(String[]::new))) {
        out.row(cells);
      }
    }
    return text.toString();
  }

  private String cell(String table, Row row, String column) {
    return table.equals(FIX_SESSIONS)
        ? FixSessionTable.storedCell(row, column, file(table))
        : TableColumns.cell(row, column);
  }

  Path file(String table) {
    return tables.get(table).file;
  }

  static TallystickException refused(ErrorCode code, String table, String rule) {
    return code.field("table", table, rule);
  }
}
