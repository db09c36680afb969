package io.tallystick.fx.app.console.club;

import io.tallystick.fx.app.console.Links;
import io.tallystick.fx.club.net.Saving;
import io.tallystick.program.console.Bars;
import io.tallystick.program.console.Cell;
import io.tallystick.program.console.PageContent;
import io.tallystick.program.console.Table;
import io.tallystick.program.console.Timeline;
import io.tallystick.program.console.Tone;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** Dues and payments by bank and currency, their deadlines, and gross against net. */
final class FundingPages {
  private record Netted(LocalDate date, Saving saving) {}

  private final ClubDay day;

  FundingPages(ClubDay day) {
    this.day = day;
  }

  PageContent all() {
    List<Netted> netted = new ArrayList<>();
    day.funding()
        .savings()
        .forEach((date, savings) -> savings.forEach(one -> netted.add(new Netted(date, one))));
    return new PageContent("Funding", day.clock())
        .row(timeline(day.valueDate()), netAgainstGross(day.valueDate()))
        .row(table("Nets and dues", day.funding().lines()))
        .row(
            new Table<>("savings", "Gross against net", netted)
                .text("Currency", one -> Cell.text(one.saving().currency()))
                .text("Value date", one -> Links.valueDate(one.date()))
                .number("Gross", one -> day.money(one.saving().gross(), one.saving().currency()))
                .number("To fund", one -> day.money(one.saving().toFund(), one.saving().currency()))
                .number(
                    "Saved",
                    one ->
                        Cell.text(one.saving().savedPercent() + " %")
                            .sortedAs(one.saving().savedPercent().unscaledValue().longValue()))
                .orElse("No trade is matched."));
  }

  /** Late payments first, then the other open ones, within each value date. */
  Table<Funding.Line> table(String title, List<Funding.Line> lines) {
    Instant now = day.clock().now();
    Comparator<Funding.Line> urgency =
        Comparator.comparing((Funding.Line line) -> line.position().valueDate())
            .thenComparing(line -> line.late(now) == 0)
            .thenComparing(line -> line.open() == 0);
    Table<Funding.Line> table =
        new Table<>("dues", title, lines.stream().sorted(urgency).toList())
            .note("Paid includes a balance from earlier days.")
            .text("Bank", line -> Links.bank(line.position().member()));
    if (lines.stream().map(line -> line.position().valueDate()).distinct().count() > 1) {
      table.text("Value date", line -> Links.valueDate(line.position().valueDate()));
    }
    table.text("Currency", line -> Cell.text(line.position().currency()));
    if (lines.stream().anyMatch(line -> line.net() > 0)) {
      table.number("Receives", line -> line.net() > 0 ? money(line, line.net()) : Cell.EMPTY);
    }
    table
        .number("Due", line -> line.due() == 0 ? Cell.EMPTY : money(line, line.due()))
        .number("Paid", line -> line.due() == 0 ? Cell.EMPTY : money(line, line.paid()));
    if (lines.stream().anyMatch(line -> line.defaulted() > 0)) {
      table.number(
          "Covered or shared",
          line -> line.defaulted() == 0 ? Cell.EMPTY : money(line, line.defaulted()));
    }
    return table
        .number("Open", this::open)
        .text("Deadline", line -> line.deadline().map(day.clock()::deadline).orElse(Cell.EMPTY))
        .state("State", this::state)
        .orElse("Nothing is due.");
  }

  private Cell money(Funding.Line line, long amount) {
    return day.money(amount, line.position().currency());
  }

  private Cell open(Funding.Line line) {
    long late = line.late(day.clock().now());
    return line.open() == 0
        ? Cell.EMPTY
        : money(line, line.open()).over(late == 0 ? "" : money(line, late).text() + " overdue");
  }

  private Cell state(Funding.Line line) {
    if (line.late(day.clock().now()) > 0) {
      return Cell.badge("late", Tone.BAD);
    }
    if (line.open() > 0) {
      return line.position().valueDate().isAfter(day.valueDate())
          ? Cell.badge("upcoming", Tone.INFO)
          : Cell.badge("due", Tone.WARN);
    }
    if (line.defaulted() > 0) {
      return Cell.badge("defaulted", Tone.BAD);
    }
    return line.due() > 0 ? Cell.badge("paid", Tone.GOOD) : Cell.badge("nothing due", Tone.PLAIN);
  }

  /** The desk's hours, and the times of instalments. */
  Timeline timeline(LocalDate date) {
    Timeline line =
        new Timeline("Deadlines", "Value date " + date, day.clock())
            .means(Tone.INFO, "settlement hours")
            .means(Tone.GOOD, "paid")
            .means(Tone.WARN, "due")
            .means(Tone.BAD, "late");
    for (var hours : day.rules().hours().stream().toList()) {
      line.lane(Cell.text("Desk"))
          .period("Settlement", hours.opening(date), hours.closing(date), Tone.INFO)
          .deadline("Closes", hours.closing(date), Tone.INFO);
    }
    day.rules().tables().instalments().values().stream()
        .flatMap(parts -> parts.times().stream())
        .map(time -> time.on(date))
        .distinct()
        .sorted()
        .forEach(at -> addInstalment(line, date, at));
    return line;
  }

  private void addInstalment(Timeline timeline, LocalDate date, Instant at) {
    Instant now = day.clock().now();
    List<String> unpaid =
        day.funding().on(date).stream()
            .filter(line -> line.parts().stream().anyMatch(part -> part.at().equals(at)))
            .map(line -> line.position().member())
            .distinct()
            .toList();
    timeline.lane(Cell.text("Pay-in " + day.clock().text(at)));
    Tone tone = unpaid.isEmpty() ? Tone.GOOD : now.isAfter(at) ? Tone.BAD : Tone.WARN;
    String who = unpaid.size() == 1 ? unpaid.get(0) : Cell.counted(unpaid.size(), "bank");
    if (!unpaid.isEmpty()) {
      boolean isLate = now.isAfter(at);
      timeline.period(day.clock().left(at), isLate ? at : now, isLate ? now : at, tone);
    }
    timeline.deadline(
        unpaid.isEmpty() ? "Nothing unpaid, due" : "Unpaid by " + who + ", due", at, tone);
  }

  Bars netAgainstGross(LocalDate date) {
    Bars bars =
        new Bars(
            "Net against gross",
            "To fund, as a share of the turnover",
            "No matched trade of " + date + " is waiting to settle.");
    for (Saving saving : day.funding().savings().getOrDefault(date, List.of())) {
      String currency = saving.currency();
      String toFund = day.money(saving.toFund(), currency).text();
      Cell value = Cell.text(toFund + " of " + day.money(saving.gross(), currency).text());
      bars.share(Cell.text(currency), value, saving.toFund(), saving.gross(), Tone.PLAIN);
    }
    return bars;
  }
}
