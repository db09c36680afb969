package io.tallystick.fx.report;

import io.tallystick.fx.net.Due;
import io.tallystick.fx.net.Saving;
import io.tallystick.fx.net.Schedule;
import io.tallystick.tables.TextTable;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** Formats net positions, dues and savings for people. */
public final class ScheduleView {
  /** After the net position, from 0. */
  private static final int HEADROOM_COLUMN = 4;

  private final Amounts amounts;

  public ScheduleView(Amounts amounts) {
    this.amounts = amounts;
  }

  /**
   * One row for each member, currency and value date.
   *
   * @param dues the dues to show
   */
  public TextTable dues(List<Due> dues, Schedule schedule) {
    boolean hasHeadroom = dues.stream().anyMatch(due -> due.headroom() > 0);
    List<String> titles =
        new ArrayList<>(
            List.of("member", "currency", "value date", "net", "to pay in", "in parts"));
    if (hasHeadroom) {
      titles.add(HEADROOM_COLUMN, "headroom");
    }
    TextTable table = new TextTable(titles.toArray(String[]::new));
    for (Due due : dues) {
      String currency = due.position().currency();
      List<String> cells =
          new ArrayList<>(
              List.of(
                  due.position().member(),
                  currency,
                  due.position().valueDate().toString(),
                  amounts.of(due.net(), currency),
                  amounts.of(due.amount(), currency),
                  schedule.instalments(due).stream()
                      .map(part -> amounts.of(part, currency))
                      .collect(Collectors.joining(" + "))));
      if (hasHeadroom) {
        cells.add(HEADROOM_COLUMN, amounts.of(due.headroom(), currency));
      }
      table.row(cells.toArray(String[]::new));
    }
    return table;
  }

  /** One row for each currency of a value date. */
  public TextTable savings(List<Saving> savings) {
    TextTable table = new TextTable("currency", "gross", "to fund", "saved %");
    for (Saving saving : savings) {
      table.row(
          saving.currency(),
          amounts.of(saving.gross(), saving.currency()),
          amounts.of(saving.toFund(), saving.currency()),
          saving.savedPercent().toPlainString());
    }
    return table;
  }
}
