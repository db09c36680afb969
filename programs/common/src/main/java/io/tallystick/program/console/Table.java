package io.tallystick.program.console;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.tallystick.program.error.ProgramError;
import io.tallystick.program.ledger.KeyedIds;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A list that the server filters, sorts and pages by the parameters {@code NAME.q}, {@code
 * NAME.state}, {@code NAME.sort} and {@code NAME.page}; {@code NAME.page=all} returns every row.
 * Cells are made only where they are shown, searched or sorted.
 */
public final class Table<T> implements Block {
  private static final int PAGE_ROWS = 25;
  private static final int KEY_DIGITS = 10;

  /** A saved table is built in memory. */
  private static final int SAVED_ROWS_MAX = 100_000;

  /** Empty cells come first; amounts of one currency stay together. */
  private static final Comparator<Cell> ORDER =
      Comparator.comparing(Cell::unit)
          .thenComparing(Cell::number, Comparator.nullsFirst(Comparator.naturalOrder()))
          .thenComparing(cell -> cell.text(), String.CASE_INSENSITIVE_ORDER);

  private final String name;
  private final String title;
  private final List<T> rows;
  private final List<Column<T>> columns = new ArrayList<>();
  private int pageRows = PAGE_ROWS;
  private String note = "";
  private Optional<Function<T, String>> key = Optional.empty();
  private String empty = "None.";

  private record Caption(String type, String name, String title, String note, String empty) {}

  private record Head(String title, boolean number, boolean sorts, boolean state) {}

  private record Shown(
      @JsonUnwrapped Caption caption,
      Map<String, Integer> states,
      int total,
      int pageRows,
      List<Head> columns,
      @JsonUnwrapped Page page) {}

  /**
   * @param keys one for each row, if rows can be selected
   */
  private record Page(
      List<List<Cell>> rows, @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> keys) {}

  private enum Role {
    TEXT,
    /** Aligned to the right, and not searched. */
    NUMBER,
    /** A number that costs a request for each row, so that it is not sorted either. */
    LOOKED_UP,
    /** Has few values, which a filter offers. It stays in view on a narrow screen. */
    STATE
  }

  private record Column<T>(String title, Role role, Function<T, Cell> cell) {
    boolean isNumber() {
      return role == Role.NUMBER || role == Role.LOOKED_UP;
    }

    Head head() {
      return new Head(title, isNumber(), role != Role.LOOKED_UP, role == Role.STATE);
    }
  }

  /**
   * A table without columns.
   *
   * @param name unique on its page, lower case
   * @param rows in the order in which they are shown unless the reader sorts them
   */
  public Table(String name, String title, Collection<T> rows) {
    this.name = name;
    this.title = title;
    this.rows = List.copyOf(rows);
  }

  public Table<T> text(String heading, Function<T, Cell> cell) {
    return column(heading, Role.TEXT, cell);
  }

  public Table<T> number(String heading, Function<T, Cell> cell) {
    return column(heading, Role.NUMBER, cell);
  }

  /** A number that costs a request to the ledger for each row. */
  public Table<T> lookedUp(String heading, Function<T, Cell> cell) {
    return column(heading, Role.LOOKED_UP, cell);
  }

  /** The column that a filter offers, and that stays in view on a narrow screen. */
  public Table<T> state(String heading, Function<T, Cell> cell) {
    return column(heading, Role.STATE, cell);
  }

  private Table<T> column(String heading, Role role, Function<T, Cell> cell) {
    columns.add(new Column<>(heading, role, cell));
    return this;
  }

  public Table<T> rowsPerPage(int count) {
    pageRows = count;
    return this;
  }

  /** Sets a line below the title, such as the period that the table covers. */
  public Table<T> note(String text) {
    note = text;
    return this;
  }

  /** Sets the text of a table without rows. */
  public Table<T> orElse(String text) {
    empty = text;
    return this;
  }

  /**
   * Gives each row a tick box. The parameter {@code selected} holds the choice, so a page has at
   * most one such table.
   *
   * @param identity stays the same for a row while others come and go
   */
  public Table<T> selectable(Function<T, String> identity) {
    key =
        Optional.of(
            identity.andThen(
                text -> KeyedIds.hex(new KeyedIds("").digest(text)).substring(0, KEY_DIGITS)));
    return this;
  }

  public List<T> selected(Address address) {
    List<String> keys = List.of(address.parameter("selected").split("-", -1));
    return rows.stream().filter(row -> keys.contains(key.orElseThrow().apply(row))).toList();
  }

  public boolean isEmpty() {
    return rows.isEmpty();
  }

  @Override
  public Record content(Address address) {
    Map<String, Integer> states = new LinkedHashMap<>();
    List<T> matching = matching(address, states);
    List<T> page = page(matching, address.parameter(name + ".page"));
    List<String> keys = key.stream().flatMap(page.stream()::map).toList();
    List<List<Cell>> shown =
        page.stream()
            .map(row -> columns.stream().map(column -> column.cell().apply(row)).toList())
            .toList();
    List<Head> heads = columns.stream().map(Column::head).toList();
    Caption caption = new Caption("table", name, title, note, empty);
    return new Shown(caption, states, matching.size(), pageRows, heads, new Page(shown, keys));
  }

  /** A page beyond the last one is the last one. */
  private List<T> page(List<T> matching, String wanted) {
    if (wanted.equals("all")) {
      if (matching.size() > SAVED_ROWS_MAX) {
        throw ProgramError.TABLE_TOO_LARGE.error(
            "At most " + Cell.counted(SAVED_ROWS_MAX, "row") + " can be saved: filter the table.");
      }
      return matching;
    }
    int page = wanted.matches("[1-9][0-9]{0,8}") ? Integer.parseInt(wanted) : 1;
    int from = Math.min(page - 1, Math.max(0, matching.size() - 1) / pageRows) * pageRows;
    return matching.subList(from, Math.min(matching.size(), from + pageRows));
  }

  /**
   * The rows that pass the filters, in order.
   *
   * @param states receives the number of rows in each state that contain the text
   */
  private List<T> matching(Address address, Map<String, Integer> states) {
    String query = address.parameter(name + ".q");
    SearchText text = new SearchText(query);
    List<T> found =
        query.isEmpty() ? rows : rows.stream().filter(row -> text.isIn(searched(row))).toList();
    String state = address.parameter(name + ".state");
    for (Column<T> column : columns) {
      if (column.role() == Role.STATE) {
        Map<String, List<T>> byState =
            found.stream()
                .collect(
                    Collectors.groupingBy(
                        row -> column.cell().apply(row).text(), TreeMap::new, Collectors.toList()));
        byState.forEach((one, some) -> states.put(one, some.size()));
        found = state.isEmpty() ? found : byState.getOrDefault(state, List.of());
      }
    }
    return sorted(found.stream(), address.parameter(name + ".sort")).toList();
  }

  private String[] searched(T row) {
    return columns.stream()
        .filter(column -> !column.isNumber())
        .map(column -> column.cell().apply(row))
        .map(cell -> cell.text() + ' ' + cell.detail())
        .toArray(String[]::new);
  }

  /**
   * Sorts rows.
   *
   * @param sort a column's title, after a minus for the descending order
   */
  private Stream<T> sorted(Stream<T> found, String sort) {
    boolean descends = sort.startsWith("-");
    for (Column<T> column : columns) {
      if (column.role() != Role.LOOKED_UP
          && column.title().equals(sort.substring(descends ? 1 : 0))) {
        return found
            .map(row -> Map.entry(column.cell().apply(row), row))
            .sorted(Map.Entry.comparingByKey(descends ? ORDER.reversed() : ORDER))
            .map(Map.Entry::getValue);
      }
    }
    return found;
  }
}
