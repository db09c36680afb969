package io.tallystick.program.cli;

import com.fasterxml.jackson.annotation.JsonValue;
import io.tallystick.tables.TextTable;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.ToLongFunction;

/**
 * A command's rows, described once for its table and for {@code --json}. The column {@code paid in}
 * is the field {@code paid_in}. A value of null is an empty cell and JSON's null; an empty {@link
 * Optional} is an empty cell and no field.
 */
public final class Listing<T> {
  private final List<T> rows;
  private final BiFunction<T, Long, String> amountText;
  private final Map<String, Function<T, ?>> cells = new LinkedHashMap<>();
  private final Map<String, Function<T, ?>> fields = new LinkedHashMap<>();

  private Listing(Collection<T> rows, BiFunction<T, Long, String> amountText) {
    this.rows = List.copyOf(rows);
    this.amountText = amountText;
  }

  public static <T> Listing<T> of(Collection<T> rows) {
    return of(rows, (row, minorUnits) -> minorUnits.toString());
  }

  /**
   * Rows with amounts.
   *
   * @param amountText formats minor units of a row for the table
   */
  public static <T> Listing<T> of(Collection<T> rows, BiFunction<T, Long, String> amountText) {
    return new Listing<>(rows, amountText);
  }

  /** Adds a value to both forms. */
  public Listing<T> column(String title, Function<T, ?> value) {
    return text(title, value).field(title.replace(' ', '_'), value);
  }

  /** Adds an amount to both forms. JSON has its minor units as text. */
  public Listing<T> amount(String title, ToLongFunction<T> minorUnits) {
    return text(title, row -> amountText.apply(row, minorUnits.applyAsLong(row)))
        .amountField(title.replace(' ', '_'), minorUnits);
  }

  /** Adds a value to the table only. */
  public Listing<T> text(String title, Function<T, ?> value) {
    cells.put(title, value);
    return this;
  }

  /** Adds a value to JSON only. */
  public Listing<T> field(String name, Function<T, ?> value) {
    fields.put(name, value);
    return this;
  }

  public Listing<T> amountField(String name, ToLongFunction<T> minorUnits) {
    return field(name, row -> Long.toString(minorUnits.applyAsLong(row)));
  }

  public boolean isEmpty() {
    return rows.isEmpty();
  }

  public TextTable table() {
    TextTable table = new TextTable(cells.keySet().toArray(String[]::new));
    for (T row : rows) {
      table.row(cells.values().stream().map(cell -> orNull(cell.apply(row))).toArray());
    }
    return table;
  }

  private static Object orNull(Object value) {
    return value instanceof Optional<?> optional ? optional.orElse(null) : value;
  }

  /** The fields of each row. */
  @JsonValue
  public List<Map<String, Object>> json() {
    return rows.stream().map(this::json).toList();
  }

  /** The fields of the only row, for a result that is one object. */
  public Map<String, Object> single() {
    return json(rows.get(0));
  }

  private Map<String, Object> json(T row) {
    Map<String, Object> object = new LinkedHashMap<>();
    fields.forEach((name, value) -> object.put(name, value.apply(row)));
    object.values().removeIf(Optional.empty()::equals);
    return object;
  }
}
