package io.tallystick.fx.app.console.club;

import io.tallystick.fx.app.console.Links;
import io.tallystick.fx.club.defaults.DefaultStatus.Defaulter;
import io.tallystick.fx.club.defaults.Payable;
import io.tallystick.fx.club.defaults.Shortfall;
import io.tallystick.fx.club.event.defaults.Claim;
import io.tallystick.fx.club.report.NextSteps;
import io.tallystick.fx.trades.report.Amounts;
import io.tallystick.program.console.Cell;
import io.tallystick.program.console.PageContent;
import io.tallystick.program.console.Table;
import io.tallystick.program.console.Task;
import io.tallystick.program.console.Tone;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** Banks in default with the next step for each, loss shares, and what the others can be paid. */
final class DefaultsPage {
  private final ClubDay day;

  DefaultsPage(ClubDay day) {
    this.day = day;
  }

  PageContent read() {
    List<Task> tasks =
        new ArrayList<>(
            new DeskTasks(day).funding(day.defaulters().stream().map(Defaulter::bank).toList()));
    day.desk().defaults().book().held().forEach(date -> tasks.addAll(close(date)));
    return new PageContent("Defaults", day.clock())
        .subtitle("Banks that are suspended, or short with an overdue pay-in.")
        .tasks(tasks)
        .row(banks())
        .rowIfAny(shares())
        .rowIfAny(payable());
  }

  static Cell state(Defaulter bank) {
    return Cell.badge(bank.isSuspended() ? "suspended" : "short", Tone.BAD);
  }

  Task task(Defaulter bank, ClubActions actions) {
    NextSteps next = new NextSteps(new Amounts(day.rules().scales()), ClubActions::fx);
    Task task =
        new Task(
                bank.waiting().isEmpty() ? Tone.BAD : Tone.INFO,
                NextSteps.title(bank, debt -> day.named(debt.total(), debt.currency())),
                why(bank))
            .see("Defaults", Links.DEFAULTS);
    DefaultActions buttons = new DefaultActions(day, actions, bank);
    next.of(bank).forEach(step -> buttons.add(task, step));
    return task;
  }

  private static String why(Defaulter bank) {
    if (!bank.isSuspended()) {
      return "It is paid nothing, but its trades still settle."
          + (bank.keptOpen().isEmpty() ? "" : " It keeps " + dates(bank.keptOpen()) + " open.");
    }
    return "It is paid nothing, and none of its trades settles."
        + (bank.debts().stream().anyMatch(debt -> debt.unrecovered() > 0)
            ? " What it pays in returns to the banks that shared its loss."
            : "");
  }

  private static String dates(List<LocalDate> dates) {
    return dates.stream().map(LocalDate::toString).collect(Collectors.joining(", "));
  }

  /** The task of a value date that was kept open, once no bank does so any more. */
  List<Task> close(LocalDate held) {
    if (day.desk().defaults().shortfalls(held).stream().anyMatch(Shortfall::keepsOpen)) {
      return List.of();
    }
    return List.of(
        new Task(
                Tone.WARN,
                "Value date " + held + " can be closed",
                "Each bank that was short has paid or is suspended.")
            .see("Defaults", Links.DEFAULTS)
            .step("Close it with", new ClubActions(day).close(held)));
  }

  private Table<Defaulter> banks() {
    return new Table<>("defaulters", "Banks in default", day.defaulters())
        .text("Bank", bank -> Links.bank(bank.bank()))
        .text("Short on", bank -> Cell.text(dates(bank.days())))
        .text(
            "Owes",
            bank ->
                Cell.text(
                    bank.debts().stream()
                        .map(debt -> day.named(debt.total(), debt.currency()))
                        .collect(Collectors.joining(" and "))))
        .state("State", DefaultsPage::state)
        .orElse("No bank is in default.");
  }

  private Table<Claim> shares() {
    return new Table<>("shares", "Loss shares", day.desk().defaults().book().claims())
        .text("Loss from", claim -> Links.bank(claim.defaulter()))
        .text("Borne by", claim -> Links.bank(claim.member()))
        .number("Share", claim -> day.money(claim.share(), claim.currency()))
        .number("Recovered", claim -> day.money(claim.recovered(), claim.currency()))
        .number("Written off", claim -> day.money(claim.writtenOff(), claim.currency()));
  }

  private Table<Payable> payable() {
    return new Table<>("payable", "Long balances", day.desk().defaults().payOuts().payable())
        .text("Bank", one -> Links.bank(one.bank()))
        .number("Balance", one -> day.money(one.balance(), one.currency()))
        .number("Kept back", one -> day.money(one.keptBack(), one.currency()))
        .number("Unfunded", one -> day.money(one.unfunded(), one.currency()))
        .number("Payable", one -> day.money(one.amount(), one.currency()))
        .note("What a close would pay now. Amounts are kept back for the next settlement day.");
  }
}
