package io.tallystick.cards.app.console;

import io.tallystick.cards.clearing.dispute.CaseState;
import io.tallystick.cards.scheme.event.clearing.DisputeStep;
import io.tallystick.program.console.Address;
import io.tallystick.program.console.Bars;
import io.tallystick.program.console.Cell;
import io.tallystick.program.console.ConsolePages;
import io.tallystick.program.console.PageContent;
import io.tallystick.program.console.Table;
import io.tallystick.program.console.Tone;
import io.tallystick.program.currency.Money;
import java.time.temporal.ChronoUnit;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/** Open disputes by deadline. */
final class DisputePages implements ConsolePages.Section {
  private static final List<Period> PERIODS =
      List.of(
          new Period("Today", 0, 0, Tone.BAD),
          new Period("Within 7 days", 1, 7, Tone.WARN),
          new Period("8 to 30 days", 8, 30, Tone.PLAIN),
          new Period("Later", 31, Long.MAX_VALUE, Tone.PLAIN));

  private record Period(String name, long fromDays, long toDays, Tone tone) {}

  private final ClearingDay day;

  DisputePages(ClearingDay day) {
    this.day = day;
  }

  @Override
  public PageContent one(String arn) {
    return new SalePage(day).read(arn);
  }

  @Override
  public PageContent all() {
    return new PageContent("Disputes", day.clock())
        .tasks(new ClearingTasks(day).arbitrations())
        .row(deadlines())
        .row(table("Open cases", day.openCases()));
  }

  Table<CaseState> table(String title, Collection<CaseState> cases) {
    return new Table<>("cases", title, cases)
        .text(
            "Sale",
            one ->
                Links.sale(one.step().record().arn())
                    .over("Case " + one.step().record().reference() + ", " + one.step().reason()))
        .text("Issuer", one -> Links.member(one.step().issuer()))
        .text("Acquirer", one -> Links.member(one.step().acquirer()))
        .text(
            "Waits for",
            one ->
                one.isOpen(day.disputeDay()) ? Links.member(one.waitsFor()) : Cell.text("Closed"))
        .text("Last day", this::lastDay)
        .number(
            "Contested",
            one ->
                Cell.money(one.step().record().amount(), one.step().record().currency())
                    .over(refunded(one.step())))
        .state("Stage", this::stage)
        .orElse("No case is open.");
  }

  private static String refunded(DisputeStep step) {
    return step.refunded() == 0
        ? ""
        : Money.named(step.refunded(), step.record().currency()) + " was refunded";
  }

  private Cell stage(CaseState state) {
    Tone tone =
        state.isInArbitration()
            ? Tone.WARN
            : state.isOpen(day.disputeDay()) ? Tone.INFO : Tone.PLAIN;
    return Cell.badge(state.step().stage().wireName(), tone);
  }

  private Optional<Long> daysLeft(CaseState state) {
    return state.lastDay().map(last -> ChronoUnit.DAYS.between(day.disputeDay(), last));
  }

  private Cell lastDay(CaseState state) {
    if (state.lastDay().isEmpty()) {
      return Cell.EMPTY;
    }
    long days = daysLeft(state).orElseThrow();
    return Cell.text(state.lastDay().get())
        .over(days < 0 ? "passed" : days == 0 ? "today" : "in " + Cell.counted(days, "day"))
        .in(days == 0 ? Tone.BAD : Tone.PLAIN);
  }

  Bars deadlines() {
    List<CaseState> open = day.openCases();
    Bars bars =
        new Bars("Disputes by deadline", "Last day for the next stage", "No case is open.")
            .means(Tone.BAD, "last day")
            .means(Tone.WARN, "needs attention soon")
            .means(Tone.PLAIN, "more than a week left");
    if (open.isEmpty()) {
      return bars;
    }
    long decisions = open.stream().filter(CaseState::isInArbitration).count();
    String arbitrations = Address.of(Links.DISPUTES, "cases.state", "Arbitration");
    bars.count(Cell.text("To decide").to(arbitrations), decisions, Tone.WARN);
    for (Period period : PERIODS) {
      long count =
          open.stream()
              .filter(one -> !one.isInArbitration())
              .flatMap(one -> daysLeft(one).stream())
              .filter(days -> days >= period.fromDays() && days <= period.toDays())
              .count();
      bars.count(Cell.text(period.name()).to(Links.DISPUTES), count, period.tone());
    }
    return bars;
  }
}
