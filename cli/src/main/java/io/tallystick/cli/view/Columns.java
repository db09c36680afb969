package io.tallystick.cli.view;

import com.fasterxml.jackson.databind.JsonNode;
import io.tallystick.client.Json;
import io.tallystick.client.LedgerInfo;
import io.tallystick.client.Ledgers;
import io.tallystick.tables.TextTable;
import io.tallystick.toolkit.format.Times;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.Function;

/** A table of a response's rows, in which each title stands beside the source of its cells. */
public final class Columns {
  private final List<String> titles = new ArrayList<>();
  private final List<Function<JsonNode, ?>> cells = new ArrayList<>();

  /** A row's ledger is looked up once: for an unlisted one, that asks the server. */
  private final Map<JsonNode, LedgerInfo> ledgerOfRow = new IdentityHashMap<>();

  /**
   * @param title as for {@link TextTable#titled}
   */
  public Columns add(String title, Function<JsonNode, ?> cell) {
    titles.add(title);
    cells.add(cell);
    return this;
  }

  /** A cell that depends on the row's ledger. */
  Columns add(String title, Ledgers ledgers, BiFunction<JsonNode, LedgerInfo, ?> cell) {
    return add(title, row -> cell.apply(row, ledgerOfRow.computeIfAbsent(row, ledgers::ofAnswer)));
  }

  public Columns text(String title, String field) {
    return add(title, row -> Json.text(row, field));
  }

  /** A field of nanoseconds since 1970. */
  Columns time(String title, String field) {
    return add(title, row -> Times.formatNanos(Json.number(row, field)));
  }

  /** A field of minor units in the row's ledger. */
  Columns amount(String title, String field, Ledgers ledgers) {
    return add(title, ledgers, (row, ledger) -> ledger.amount(Json.text(row, field)));
  }

  /** The field {@code amount}, followed by the code of its ledger. */
  public Columns amountAndCode(Ledgers ledgers) {
    return amount(">amount", "amount", ledgers).add("", ledgers, (row, ledger) -> ledger.code());
  }

  public TextTable of(Iterable<JsonNode> rows) {
    TextTable table = TextTable.titled(titles.toArray(String[]::new));
    rows.forEach(row -> table.row(cells.stream().map(cell -> cell.apply(row)).toArray()));
    return table;
  }
}
