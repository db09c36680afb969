package io.tallystick.fx.trades.tables;

import io.tallystick.base.Checks;
import io.tallystick.client.RowResult;
import io.tallystick.fx.trades.event.TablePartStored;
import io.tallystick.fx.trades.event.TablesChanged;
import io.tallystick.fx.trades.ledger.Ids;
import io.tallystick.fx.trades.ledger.Refusals;
import io.tallystick.fx.trades.ledger.TableVersions;
import io.tallystick.fx.trades.load.TableFiles;
import io.tallystick.program.approval.TableChange;
import io.tallystick.program.calendar.Calendars;
import io.tallystick.program.calendar.HolidayTable;
import io.tallystick.program.calendar.ShippedCalendars;
import io.tallystick.program.ledger.Body;
import io.tallystick.program.ledger.KeyedIds;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.NumberedTransfers;
import io.tallystick.program.ledger.Posting;
import io.tallystick.program.ledger.Settled;
import io.tallystick.protocol.Id;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The desk's tables on the ledger: their texts in notes, addressed by version, and the transfer
 * that puts versions in force. That transfer is part of a step, so no desk can settle by other
 * tables at the same time.
 */
public final class SharedTables {
  private final Ledger ledger;
  private final Ids ids = new Ids();
  private final NumberedTransfers changes;

  public SharedTables(Ledger ledger) {
    this.ledger = ledger;
    this.changes = new NumberedTransfers(ledger, TablesChanged::id);
  }

  /** The versions in force. */
  public TableVersions inForce() {
    Settled last = changes.last().transfer();
    return last == null ? TableVersions.NONE : TablesChanged.of(last).versions();
  }

  /** The calendars that were in force at a time; empty if the ledger had no tables. */
  public Optional<Calendars> calendarsAt(long timestampNs) {
    Settled change = changes.lastAt(timestampNs).transfer();
    if (change == null) {
      return Optional.empty();
    }
    Id holidays = TablesChanged.of(change).versions().byTable().get(TableFiles.HOLIDAYS);
    return Optional.of(
        ShippedCalendars.read()
            .with(holidays == null ? List.of() : HolidayTable.of(text(holidays))));
  }

  /** All distinct texts of a table that were ever in force. */
  public List<String> textsOf(String table) {
    return history().stream()
        .flatMap(
            change -> Stream.ofNullable(TablesChanged.of(change).versions().byTable().get(table)))
        .distinct()
        .map(this::text)
        .toList();
  }

  /** When the current version of each table took effect, by table name. */
  public Map<String, Instant> since() {
    Map<String, Instant> since = new HashMap<>();
    TableVersions before = TableVersions.NONE;
    for (Settled change : history()) {
      TableVersions versions = TablesChanged.of(change).versions();
      for (var table : versions.byTable().entrySet()) {
        if (!table.getValue().equals(before.byTable().get(table.getKey()))) {
          since.put(table.getKey(), change.time());
        }
      }
      before = versions;
    }
    return since;
  }

  /** All changes of tables, oldest first. */
  private List<Settled> history() {
    return IntStream.rangeClosed(1, changes.last().number())
        .mapToObj(number -> changes.find(number).orElseThrow())
        .toList();
  }

  /** The text of a version. */
  public String text(Id version) {
    List<TablePartStored> parts = new ArrayList<>();
    Optional<Settled> part = ledger.find(TablePartStored.id(version, 0));
    while (part.isPresent()) {
      parts.add(TablePartStored.of(part.get()));
      part = ledger.find(TablePartStored.id(version, parts.size()));
    }
    String text = TablePartStored.join(parts);
    Checks.that(ids.digest(text).equals(version), "a table's text has its version");
    return text;
  }

  /** Stores texts on the ledger without putting them in force. Existing ones are kept. */
  public void keep(Collection<String> texts) {
    List<List<Posting>> parts = new ArrayList<>();
    texts.forEach(text -> TablePartStored.postings(text).forEach(part -> parts.add(List.of(part))));
    for (Body body : Body.of(parts)) {
      for (RowResult result : ledger.submit(body.rows()).join()) {
        if (!result.isSettled()) {
          throw Refusals.error("text of a table", result);
        }
      }
    }
  }

  /** The arguments of a request for approval: each table's name, and the version of its text. */
  List<String> arguments(List<TableChange> changes) {
    return changes.stream()
        .flatMap(change -> Stream.of(change.table(), KeyedIds.hex(ids.digest(change.after()))))
        .toList();
  }

  /** The texts that a request for approval has stored, by table name. */
  public Map<String, String> requested(List<String> arguments) {
    Map<String, String> texts = new HashMap<>();
    for (int at = 0; at < arguments.size(); at += 2) {
      Id version = KeyedIds.ofDigest(HexFormat.of().parseHex(arguments.get(at + 1)));
      texts.put(arguments.get(at), text(version));
    }
    return texts;
  }

  /** The number of the next change, from 1. */
  int nextNumber() {
    return changes.last().number() + 1;
  }

  /** The tables that the number-th change replaces by other texts. */
  List<TableChange> differences(NewTables fresh, int number) {
    List<TableChange> differences = new ArrayList<>();
    fresh
        .texts()
        .forEach(
            (table, after) -> {
              Id before = fresh.before().byTable().get(table);
              if (!ids.digest(after).equals(before)) {
                differences.add(
                    new TableChange(
                        table, number, before == null ? "" : text(before), after, Set.of()));
              }
            });
    return differences;
  }
}
