package io.tallystick.fx.club.report;

import io.tallystick.fx.club.net.Due;
import io.tallystick.fx.club.net.Saving;
import io.tallystick.fx.club.net.Schedule;
import io.tallystick.fx.trades.report.Amounts;
import io.tallystick.program.cli.Listing;
import io.tallystick.tables.TextTable;
import java.util.List;
import java.util.stream.Collectors;

/** Formats net positions, dues and savings for people. */
public final class ScheduleView {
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
    Listing<Due> rows =
        Listing.of(dues, this::text)
            .text("member", due -> due.position().member())
            .text("currency", due -> due.position().currency())
            .text("value date", due -> due.position().valueDate())
            .amount("net", Due::net);
    if (dues.stream().anyMatch(due -> due.headroom() > 0)) {
      rows.amount("headroom", Due::headroom);
    }
    return rows.amount("to pay in", Due::amount)
        .text("in parts", due -> parts(due, schedule))
        .table();
  }

  private String parts(Due due, Schedule schedule) {
    return schedule.instalments(due).stream()
        .map(part -> text(due, part))
        .collect(Collectors.joining(" + "));
  }

  private String text(Due due, long minor) {
    return amounts.of(minor, due.position().currency());
  }

  /** One row for each currency of a value date. */
  public TextTable savings(List<Saving> savings) {
    return Listing.of(savings, (saving, minor) -> amounts.of(minor, saving.currency()))
        .text("currency", Saving::currency)
        .amount("gross", Saving::gross)
        .amount("to fund", Saving::toFund)
        .text("saved %", saving -> saving.savedPercent().toPlainString())
        .table();
  }
}
