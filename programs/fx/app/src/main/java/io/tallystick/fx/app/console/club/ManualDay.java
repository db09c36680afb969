package io.tallystick.fx.app.console.club;

import static io.tallystick.fx.app.console.DeskActions.fx;

import io.tallystick.fx.app.console.Links;
import io.tallystick.fx.club.defaults.Payable;
import io.tallystick.fx.club.funding.Payment;
import io.tallystick.fx.trades.book.MatchedTrade;
import io.tallystick.fx.trades.ledger.Accounts;
import io.tallystick.nostro.console.PrefundedTerms;
import io.tallystick.nostro.order.PayOut;
import io.tallystick.program.console.Cell;
import io.tallystick.program.console.PayInTasks;
import io.tallystick.program.console.Task;
import io.tallystick.program.console.Tone;
import io.tallystick.program.console.action.Action;
import io.tallystick.program.console.action.Field;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/**
 * Without the table {@code day}, an operator opens and closes value dates, and pays out. With it,
 * an operator opens only those that the server has missed.
 */
final class ManualDay {
  private static final String CAUSE =
      "The table day is not loaded, so the server does not do this.";

  /** Further pay-outs are offered as these are made. */
  private static final int PAY_OUTS_MAX = 8;

  private final ClubDay day;
  private final ClubActions actions;

  ManualDay(ClubDay day, ClubActions actions) {
    this.day = day;
    this.actions = actions;
  }

  List<Task> tasks() {
    LocalDate today = day.desk().today();
    if (day.rules().hours().isPresent()) {
      // Until such a date is closed, its trades keep their banks' balances back.
      return openings(today.minusDays(1), "The server did not run during its hours.");
    }
    List<LocalDate> open = day.desk().openDays();
    List<Task> tasks = new ArrayList<>(openings(today, CAUSE));
    open.stream()
        .filter(date -> !day.desk().defaults().book().held().contains(date))
        .filter(date -> isOver(date) && !day.ledger().holdsPayOuts())
        .forEach(date -> tasks.add(closing(date)));
    return open.isEmpty() && tasks.isEmpty() && !day.desk().closedDays().isEmpty()
        ? payOuts()
        : tasks;
  }

  /** The tasks of value dates up to {@code last} that have trades, but were never opened. */
  private List<Task> openings(LocalDate last, String cause) {
    List<LocalDate> open = day.desk().openDays();
    return day.desk()
        .settleable()
        .map(MatchedTrade::valueDate)
        .distinct()
        .filter(date -> !date.isAfter(last) && !open.contains(date) && !day.desk().isClosed(date))
        .sorted()
        .map(date -> opening(date, cause))
        .toList();
  }

  /** While its trades can still settle on the day, a close would fail them. */
  private boolean isOver(LocalDate date) {
    return date.isBefore(day.desk().today())
        || day.desk().settleable().noneMatch(trade -> trade.valueDate().equals(date));
  }

  private Task opening(LocalDate date, String cause) {
    String effect = "Lets the trades of " + date + " settle.";
    Action open = actions.atDesk("Open " + date, effect, "value-date", "open", date.toString());
    return new Task(Tone.WARN, "Value date " + date + " has to be opened", cause)
        .step("Open it with", open);
  }

  private Task closing(LocalDate date) {
    return new Task(Tone.WARN, "Value date " + date + " can be closed", CAUSE)
        .see("Funding", Links.FUNDING)
        .step("Once no more trades are expected", actions.close(date));
  }

  private List<Task> payOuts() {
    List<PayOut> underWay = day.nostros().underWay();
    List<Payable> payable =
        day.desk().defaults().payOuts().payable().stream()
            .filter(
                one -> one.amount() > 0 && underWay.stream().noneMatch(other -> pays(other, one)))
            .toList();
    if (payable.isEmpty()) {
      return List.of();
    }
    Task task =
        new Task(
                Tone.WARN, Cell.counted(payable.size(), "long balance") + " can be paid out", CAUSE)
            .see("Long balances", Links.DEFAULTS);
    payable.stream().limit(PAY_OUTS_MAX).forEach(one -> task.step("To " + one.bank(), payOut(one)));
    return List.of(task);
  }

  private static boolean pays(PayOut payOut, Payable balance) {
    return payOut.member().equals(balance.bank()) && payOut.currency().equals(balance.currency());
  }

  /** Always of the whole payable amount, so a repeat finds nothing left to pay. */
  private Action payOut(Payable one) {
    String bank = one.bank();
    String currency = one.currency();
    Cell amount = day.money(one.amount(), currency);
    String stem = "out-" + day.desk().closedDays().last();
    Predicate<String> isBooked =
        text ->
            day.desk()
                .isPaidOut(new Payment(bank, currency, one.amount(), text, /* byHand= */ true, ""));
    String effect =
        "Pays %s to %s, and writes the order for the settlement bank."
            .formatted(amount.phrase(), bank);
    List<String> words = fx("member", "pay-out", bank, currency, amount.number().toPlainString());
    return actions.atDesk(
        new Action("Pay out " + currency + " to " + bank, effect, words)
            .asks(Field.reference(PayInTasks.firstFree(stem, isBooked)))
            .asks(PrefundedTerms.FURTHER)
            .concerns(Accounts.balance(bank, currency))
            .previewed());
  }
}
