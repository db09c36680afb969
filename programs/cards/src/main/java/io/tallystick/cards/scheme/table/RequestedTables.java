package io.tallystick.cards.scheme.table;

import io.tallystick.program.approval.TableChange;
import io.tallystick.program.ledger.Ledger;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/**
 * The tables that a request for approval has stored. Its arguments are the requester, and then each
 * table's name and the SHA-256 of its text.
 */
public record RequestedTables(Map<TableName, List<Row>> rows, String who) {
  static List<String> arguments(Collection<TableChange> changes, String who) {
    List<String> arguments = new ArrayList<>(List.of(who));
    changes.forEach(
        change -> arguments.addAll(List.of(change.table(), Plain.sha256(change.after()))));
    return arguments;
  }

  public static RequestedTables read(Ledger ledger, List<String> arguments) {
    Map<TableName, List<Row>> rows = new EnumMap<>(TableName.class);
    Catalogue catalogue = new Catalogue(ledger);
    List<String> versions = arguments.subList(1, arguments.size());
    for (TableName table : TableName.values()) {
      int at = versions.indexOf(table.wireName());
      if (at >= 0) {
        rows.put(
            table, Catalogue.parse(table, catalogue.text(versions.get(at + 1), Long.MAX_VALUE)));
      }
    }
    return new RequestedTables(rows, arguments.get(0));
  }
}
