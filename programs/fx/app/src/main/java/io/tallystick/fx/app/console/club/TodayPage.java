package io.tallystick.fx.app.console.club;

import io.tallystick.fx.app.console.DeskActions;
import io.tallystick.fx.app.console.Links;
import io.tallystick.fx.trades.book.TradeBook;
import io.tallystick.fx.trades.book.TradeState;
import io.tallystick.program.console.Cell;
import io.tallystick.program.console.Facts;
import io.tallystick.program.console.PageContent;
import io.tallystick.program.console.Tone;
import java.time.LocalDate;
import java.util.EnumSet;

/** The first page: the desk's tasks, and its value date at a glance. */
final class TodayPage {
  private static final int ROWS = 8;

  private final ClubDay day;

  TodayPage(ClubDay day) {
    this.day = day;
  }

  PageContent read() {
    LocalDate date = day.valueDate();
    FundingPages funding = new FundingPages(day);
    TradeTables trades = new TradeTables(day);
    return new PageContent("Now", day.clock())
        .subtitle("Value date " + date + " is " + state(date) + '.')
        .tasks(new DeskActions(day).ofApprovedRequests())
        .allTasks(new DeskTasks(day).all(), day.ledger().approvalPolicy())
        .row(tiles(date))
        .row(
            funding
                .table(
                    "Pay-ins for " + date,
                    day.funding().on(date).stream().filter(line -> line.due() > 0).toList())
                .rowsPerPage(ROWS))
        .row(funding.timeline(date), funding.netAgainstGross(date))
        .rowIfAny(trades.causes())
        .rowIfAny(trades.unmatched(trade -> true).rowsPerPage(ROWS));
  }

  private String state(LocalDate date) {
    if (day.desk().isClosed(date)) {
      return "closed";
    }
    if (day.desk().defaults().book().held().contains(date)) {
      return "kept open by a short bank";
    }
    return day.desk().openDays().contains(date) ? "open" : "not open yet";
  }

  private Facts tiles(LocalDate date) {
    TradeBook book = day.desk().book();
    long settled =
        book.matched(EnumSet.of(TradeState.SETTLED))
            .filter(one -> one.valueDate().equals(date))
            .count();
    long unsettled = book.matched().filter(one -> one.valueDate().equals(date)).count();
    long later = book.matched().filter(one -> one.valueDate().isAfter(date)).count();
    long unmatched = book.trades(TradeState.ALLEGED).count();
    int waiting = day.waiting().size();
    long late =
        day.funding().lines().stream()
            .filter(line -> line.late(day.clock().now()) > 0)
            .map(line -> line.position().member())
            .distinct()
            .count();
    return Facts.tiles()
        .add(
            "Settled",
            Cell.count(settled)
                .over("Of " + Cell.counted(settled + unsettled, "matched trade"))
                .to(Links.valueDate(date).link()))
        .add(
            "Waiting",
            Cell.count(waiting)
                .over("Held by a risk test")
                .in(waiting > 0 ? Tone.WARN : Tone.PLAIN)
                .to(Links.WAITING))
        .add(
            "Late banks",
            Cell.count(late)
                .over("Of " + Cell.counted(day.banks().size(), "bank"))
                .in(late > 0 ? Tone.BAD : Tone.PLAIN)
                .to(Links.BANKS))
        .add("Unmatched", Cell.count(unmatched).over("Captured by one bank").to(Links.UNMATCHED))
        .add("Later value dates", Cell.count(later).over("Matched trades").to(Links.TRADES));
  }
}
