package io.tallystick.fx.app.console.club;

import io.tallystick.base.Lazy;
import io.tallystick.fx.app.console.DeskActions;
import io.tallystick.fx.club.funding.Payment;
import io.tallystick.fx.trades.book.Trade;
import io.tallystick.fx.trades.book.TradeId;
import io.tallystick.fx.trades.book.TradeState;
import io.tallystick.fx.trades.event.trade.TradeCaptured;
import io.tallystick.fx.trades.event.trade.TradeEnded;
import io.tallystick.fx.trades.ledger.Accounts;
import io.tallystick.fx.trades.ledger.Code;
import io.tallystick.program.console.Cell;
import io.tallystick.program.console.EarlierCredits;
import io.tallystick.program.console.PayInTasks;
import io.tallystick.program.console.RequestRemark;
import io.tallystick.program.console.Task;
import io.tallystick.program.console.action.Action;
import io.tallystick.program.console.action.Field;
import io.tallystick.program.console.action.Term;
import io.tallystick.program.ledger.WaitingRow;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** A club's commands that tasks offer, with what each one books. For one reading of a page. */
final class ClubActions extends DeskActions {
  private final ClubDay day;
  private final Lazy<List<WaitingRow>> requested;
  private final Lazy<PayInTasks> payIns;
  private final Lazy<EarlierCredits> earlier;

  ClubActions(ClubDay day) {
    super(day);
    this.day = day;
    this.requested = new Lazy<>(day.ledger()::awaitingApproval);
    this.payIns = new Lazy<>(() -> new PayInTasks(requested(), Code.PAY_IN));
    this.earlier =
        new Lazy<>(() -> new EarlierCredits(day.ledger(), requested(), Code.PAY_IN, day.clock()));
  }

  List<WaitingRow> requested() {
    return requested.get();
  }

  /** For the second person: the money behind the orders of a default, and withdrawn orders. */
  List<RequestRemark> remarks() {
    return Stream.of(
            new OrderEffects(day).remarks(requested()), day.nostros().withdrawnOrders(requested()))
        .flatMap(List::stream)
        .toList();
  }

  /**
   * @param selection the values of the fields that name this bank
   */
  private void follows(Action payIn, String bank, String currency, Map<String, String> selection) {
    String account = Accounts.balance(bank, currency);
    payIn
        .concerns(account)
        .mayRepeat(
            earlier.get().precedents(account, selection, amount -> day.money(amount, currency)));
  }

  /** The part of a missing amount that pay-ins will cover once they are approved. */
  long takeWaiting(String bank, String currency, long missing) {
    return payIns.get().takeWaiting(Accounts.balance(bank, currency), missing);
  }

  /**
   * Adds the steps of a missing amount.
   *
   * @param stem of the suggested reference
   * @param waiting from {@link #takeWaiting}
   */
  void addPayIn(Task task, String bank, String currency, long missing, String stem, long waiting) {
    if (waiting > 0) {
      task.awaitsApproval("A pay-in of " + day.named(waiting, currency));
    }
    long rest = missing - waiting;
    if (rest == 0) {
      return;
    }
    Predicate<String> isBooked =
        text ->
            day.desk().isPaidIn(new Payment(bank, currency, rest, text, /* byHand= */ true, ""));
    String reference = payIns.get().reference(Accounts.balance(bank, currency), stem, isBooked);
    Cell amount = day.money(rest, currency);
    Action payIn =
        PayInTasks.payIn("Record a pay-in of " + currency, bank, fx("member", "pay-in", bank));
    follows(payIn, bank, currency, Map.of());
    task.step(
        "Once " + amount.phrase() + " has arrived", withTerms(payIn, bank, amount, reference));
  }

  /** Adds the pay-in of one of some banks, which can then cover a defaulter. */
  void addProviderPayIn(Task task, List<String> banks, String currency) {
    if (banks.isEmpty()) {
      // Every bank is in default, so the dialog would have no provider to choose.
      return;
    }
    Action payIn =
        PayInTasks.payIn(
                "Record a provider's " + currency, "a liquidity provider", fx("member", "pay-in"))
            .asks(Field.choice("bank", "Provider", "", banks));
    banks.forEach(bank -> follows(payIn, bank, currency, Map.of("bank", bank)));
    task.or(
        "Only a provider's pay-in brings new " + currency,
        withTerms(payIn, "{bank}", day.money(0, currency), ""));
  }

  private Action withTerms(Action payIn, String bank, Cell amount, String reference) {
    String currency = amount.unit();
    String from = Accounts.bank(bank, currency);
    return atDesk(PayInTasks.withAmount(payIn, amount, reference))
        .books(
            PayInTasks.credit(Code.PAY_IN, from, Accounts.balance(bank, currency), currency),
            Term.entered(
                Code.PAY_IN, Accounts.outside(currency), Accounts.nostro(currency), currency),
            Term.approval(Code.PAY_IN, Accounts.TURNED));
  }

  Action close(LocalDate date) {
    long left = day.desk().settleable().filter(trade -> trade.valueDate().equals(date)).count();
    String trades =
        left == 0
            ? "No matched trade is left."
            : Cell.counted(left, "trade")
                + " will fail for good, unless a last settlement run settles them.";
    long waiting = day.unmatched().filter(trade -> trade.terms().valueDate().equals(date)).count();
    String unmatched =
        waiting == 0
            ? ""
            : " " + Cell.counted(waiting, "unmatched trade") + " can then no longer settle on it.";
    String payOuts =
        day.rules().hours().isPresent() ? " The server then pays out long balances." : "";
    String effect =
        "Closes value date %s. %s A bank that is short keeps the date open.%s"
            .formatted(date, trades + unmatched, payOuts);
    return atDesk("Close " + date, effect, "value-date", "close", date.toString())
        .books(
            Term.routine(Code.END, TradeEnded.notePattern(TradeState.FAILED)),
            Term.routine(Code.PAY_OUT))
        .drastic();
  }

  Action match(Trade ours, TradeId theirs) {
    String effect =
        "Matches %s with %s. The pair then settles like any other."
            .formatted(describe(ours), theirs);
    return atDesk(
            "Match with " + theirs,
            effect,
            "trade",
            "match",
            ours.id().toString(),
            theirs.toString())
        .concerns(ours.id())
        .concerns(theirs);
  }

  /**
   * @param differences in words
   */
  Action amend(Trade ours, Trade theirs, String differences) {
    Trade amended = ours.amendmentLike(theirs).trade();
    String effect =
        "Replaces %s by %s, which has the terms of %s. %s."
            .formatted(ours.label(), describe(amended), theirs.label(), differences);
    String[] words = {"trade", "amend", ours.id().toString(), "--like", theirs.id().toString()};
    return atDesk("Amend " + ours.label(), effect, words)
        .concerns(ours.id())
        .concerns(theirs.id())
        .books(
            Term.marker(Code.REPLACEMENT, new TradeCaptured(amended).notePattern()),
            cancelled(ours.id(), Optional.empty(), List.of(amended.id())),
            Term.routine(Code.UTI));
  }
}
