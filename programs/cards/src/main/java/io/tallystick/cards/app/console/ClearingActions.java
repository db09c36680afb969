package io.tallystick.cards.app.console;

import io.tallystick.base.Lazy;
import io.tallystick.cards.scheme.event.clearing.DisputeStep;
import io.tallystick.cards.scheme.event.settlement.StateCause;
import io.tallystick.cards.scheme.event.settlement.StateChange;
import io.tallystick.cards.scheme.event.settlement.WindowState;
import io.tallystick.cards.scheme.ledger.Accounts;
import io.tallystick.cards.scheme.ledger.Code;
import io.tallystick.cards.scheme.window.Shortfall;
import io.tallystick.cards.settlement.payment.CardPayments;
import io.tallystick.program.console.Cell;
import io.tallystick.program.console.EarlierCredits;
import io.tallystick.program.console.PayInTasks;
import io.tallystick.program.console.RequestRemark;
import io.tallystick.program.console.Task;
import io.tallystick.program.console.action.Action;
import io.tallystick.program.console.action.Term;
import io.tallystick.program.currency.Money;
import io.tallystick.program.ledger.Movement;
import io.tallystick.program.ledger.WaitingRow;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** The commands of card clearing that tasks offer, with what each one books. */
final class ClearingActions {
  static final Term APPROVAL = Term.approval(Code.CONTROL, Accounts.MARKED);

  /** In place of the requester, whose name is known only once a button is pressed. */
  static final String ANYONE = "";

  private final ClearingDay day;
  private final Lazy<List<WaitingRow>> requested;
  private final Lazy<PayInTasks> payIns;
  private final Lazy<EarlierCredits> earlier;

  /** Actions for one reading of a page. */
  ClearingActions(ClearingDay day) {
    this.day = day;
    this.requested = new Lazy<>(day.ledger()::awaitingApproval);
    this.payIns = new Lazy<>(() -> new PayInTasks(requested.get(), Code.PAY_IN));
    this.earlier =
        new Lazy<>(
            () -> new EarlierCredits(day.ledger(), requested.get(), Code.PAY_IN, day.clock()));
  }

  /** For the second person: outdated write-offs, and the amounts behind a cover or a carry. */
  List<RequestRemark> remarks() {
    List<RequestRemark> remarks = new ArrayList<>(day.nostros().withdrawnOrders(requested.get()));
    for (WindowLog.Window window : day.windows().unsettled()) {
      StateChange latest = window.latest().change();
      requested.get().stream()
          .filter(row -> StateChange.read(row).filter(next -> next.follows(latest)).isPresent())
          .map(row -> new RequestRemark(row, RequestRemark.Kind.EFFECT, shortfalls(window)))
          .forEach(remarks::add);
    }
    for (WaitingRow row : requested.get()) {
      if (row.code() == Code.WRITE_OFF
          && row.amount() > -day.ledger().balance(row.credit()).net()) {
        String text = "It is out of date: the debt is smaller now. Decline it.";
        remarks.add(new RequestRemark(row, RequestRemark.Kind.STALE, text));
      }
    }
    return remarks;
  }

  private static String shortfalls(WindowLog.Window window) {
    String members =
        window.shortfalls().stream()
            .map(one -> one.member() + " by " + Money.named(one.missing(), window.currency()))
            .collect(Collectors.joining(", "));
    return "Short in window %d now: %s."
        .formatted(window.number(), members.isEmpty() ? "nobody" : members);
  }

  /**
   * The part of a missing amount that pay-ins will cover once they are approved. Each amount
   * includes the member's older dues, so the same pay-ins count for all of them.
   */
  long waiting(CardPayments.Payment due) {
    return new PayInTasks(requested.get(), Code.PAY_IN)
        .takeWaiting(Accounts.settlement(due.member(), due.currency()), due.amount());
  }

  boolean isCoverWaiting(StateChange latest) {
    return latest.requestedCover(requested.get()).isPresent();
  }

  /**
   * Adds the steps of a missing amount.
   *
   * @param due its reference is the stem of the suggested one
   */
  void addPayIn(Task task, CardPayments.Payment due) {
    String currency = due.currency();
    long waiting = waiting(due);
    long rest = due.amount() - waiting;
    if (waiting > 0) {
      task.awaitsApproval("A pay-in of " + Money.named(waiting, currency));
    }
    if (rest > 0) {
      task.step("Once the money has arrived", payIn("Record a pay-in", due, rest));
    }
  }

  /** Adds the pay-in that the network needs before it can cover a window. */
  void addNetworkPayIn(Task task, CardPayments.Payment due) {
    long rest = due.amount() - waiting(due);
    if (rest > 0) {
      task.or(
          "To cover it, the network lacks %s. Once that has arrived"
              .formatted(Money.named(rest, due.currency())),
          payIn("Record the network's pay-in", due, rest));
    } else {
      task.awaitsApproval("The network's pay-in");
    }
  }

  private Action payIn(String button, CardPayments.Payment due, long rest) {
    String member = due.member();
    String currency = due.currency();
    String account = Accounts.settlement(member, currency);
    CardPayments payments = new CardPayments(day.ledger());
    Predicate<String> isBooked =
        text -> payments.paidIn(new CardPayments.Payment(member, currency, rest, text)).isPresent();
    String reference = payIns.get().reference(account, due.reference(), isBooked);
    Action payIn = PayInTasks.payIn(button, member, List.of("cards", "member", "pay-in", member));
    return PayInTasks.withAmount(payIn, Cell.money(rest, currency), reference)
        .concerns(account)
        .mayRepeat(
            earlier.get().precedents(account, Map.of(), amount -> Cell.money(amount, currency)))
        .books(
            PayInTasks.credit(Code.PAY_IN, Accounts.outside(member, currency), account, currency),
            APPROVAL);
  }

  static Action draw(WindowLog.Window window, Shortfall one) {
    String currency = window.currency();
    String member = one.member();
    StateCause draw = new StateCause.Draw(one.draw(), member, ANYONE);
    String from = Accounts.collateral(member, currency);
    Movement drawn =
        new Movement(from, Accounts.settlement(member, currency), one.draw(), currency);
    return change("Draw collateral", "draw", window.latest().change().next(WindowState.HELD, draw))
        .then(List.of("--member", member))
        .books(APPROVAL, Term.money(Code.COLLATERAL_DRAWN, drawn));
  }

  static Action cover(StateChange covered) {
    return change("Request network cover", "cover", covered).books(APPROVAL).drastic();
  }

  static Action carry(WindowLog.Window window) {
    StateChange carried =
        window.latest().change().next(WindowState.CARRIED, new StateCause.Carry(ANYONE));
    return change("Carry the window", "carry", carried).books(APPROVAL).drastic();
  }

  static Action settle(WindowLog.Window window) {
    StateChange settled =
        window.latest().change().next(WindowState.SETTLED, new StateCause.Settle(ANYONE));
    return change("Settle the window", "settle", settled).previewed();
  }

  /**
   * Signs only the state that follows the one on the page, so a window that has moved on is not
   * changed.
   */
  private static Action change(String button, String verb, StateChange next) {
    String number = Integer.toString(next.window());
    return new Action(button, next.effect(), List.of("cards", "window", verb, number))
        .then(List.of("--currency", next.currency()))
        .concerns("window " + number + ' ' + next.currency())
        .books(Term.marker(next.code(), next.note(), ANYONE));
  }

  static Action decide(DisputeStep filed, String winner) {
    return new Action(
            "Decide for " + winner,
            filed.decisionText(winner),
            List.of("cards", "dispute", "decide", filed.caseName(), winner))
        .concerns(filed.caseName())
        .previewed();
  }
}
