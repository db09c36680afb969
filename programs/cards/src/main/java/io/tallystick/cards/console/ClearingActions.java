package io.tallystick.cards.console;

import io.tallystick.cards.dispute.DisputeStep;
import io.tallystick.cards.ledger.Accounts;
import io.tallystick.cards.ledger.Code;
import io.tallystick.cards.payment.CardPayments;
import io.tallystick.cards.window.Shortfall;
import io.tallystick.program.cli.Money;
import io.tallystick.program.console.Cell;
import io.tallystick.program.console.EarlierCredits;
import io.tallystick.program.console.PayInTasks;
import io.tallystick.program.console.RequestRemark;
import io.tallystick.program.console.Task;
import io.tallystick.program.console.action.Action;
import io.tallystick.program.console.action.Term;
import io.tallystick.program.ledger.Movement;
import io.tallystick.program.ledger.WaitingRow;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** The commands of card clearing that tasks offer, with what each one books. */
final class ClearingActions {
  static final Term APPROVAL = Term.approval(Code.CONTROL, Accounts.MARKED);

  private final ClearingDay day;
  private List<WaitingRow> requested;
  private PayInTasks payIns;
  private EarlierCredits earlier;

  /** Actions for one reading of a page. */
  ClearingActions(ClearingDay day) {
    this.day = day;
  }

  private List<WaitingRow> requested() {
    if (requested == null) {
      requested = day.ledger().awaitingApproval();
    }
    return requested;
  }

  private PayInTasks payIns() {
    if (payIns == null) {
      payIns = new PayInTasks(requested(), Code.PAY_IN);
    }
    return payIns;
  }

  private EarlierCredits earlierPayIns() {
    if (earlier == null) {
      earlier = new EarlierCredits(day.ledger(), requested(), Code.PAY_IN, day.clock());
    }
    return earlier;
  }

  /**
   * For the second person: repeated pay-ins, outdated write-offs, and the amounts behind a cover or
   * a carry.
   */
  List<RequestRemark> remarks() {
    List<RequestRemark> remarks = new ArrayList<>(earlierPayIns().repeats());
    for (WindowLog.Window window : day.windows().unsettled()) {
      String next = window.currency() + ' ' + (window.latest().change().number() + 1) + ' ';
      requested().stream()
          .filter(row -> row.code() == Code.WINDOW_STATE && row.note().startsWith(next))
          .map(row -> new RequestRemark(row, RequestRemark.Kind.EFFECT, shortfalls(window)))
          .forEach(remarks::add);
    }
    for (WaitingRow row : requested()) {
      if (row.code() == Code.WRITE_OFF
          && row.amount() > -day.ledger().balance(row.credit()).net()) {
        remarks.add(
            new RequestRemark(
                row,
                RequestRemark.Kind.STALE,
                "It is out of date: the debt is smaller now. Decline it."));
      }
    }
    return remarks;
  }

  private static String shortfalls(WindowLog.Window window) {
    String members =
        window.shortfalls().stream()
            .map(
                one ->
                    one.member() + " by " + Cell.money(one.missing(), window.currency()).phrase())
            .collect(Collectors.joining(", "));
    return "Short in window %d now: %s."
        .formatted(window.number(), members.isEmpty() ? "nobody" : members);
  }

  /** The part of a missing amount that pay-ins will cover once they are approved. */
  long takeWaiting(String member, String currency, long missing) {
    return payIns().takeWaiting(Accounts.settlement(member, currency), missing);
  }

  /**
   * Adds the steps of a missing amount.
   *
   * @param due its reference is the stem of the suggested one
   * @param waiting from {@link #takeWaiting}
   */
  void addPayIn(Task task, CardPayments.Payment due, long waiting) {
    String currency = due.currency();
    long rest = due.amount() - waiting;
    if (waiting > 0) {
      task.awaitsApproval("A pay-in of " + Cell.money(waiting, currency).phrase());
    }
    if (rest > 0) {
      task.step("Once the money has arrived", payIn("Record a pay-in", due, rest));
    }
  }

  /** Adds the pay-in that the network needs before it can cover a window. */
  void addNetworkPayIn(Task task, CardPayments.Payment due) {
    String account = Accounts.settlement(due.member(), due.currency());
    // Each short member's task shows the same step, so none may use up a waiting pay-in.
    long rest =
        due.amount() - new PayInTasks(requested(), Code.PAY_IN).takeWaiting(account, due.amount());
    if (rest > 0) {
      task.or(
          "To cover it, the network lacks %s. Once that has arrived"
              .formatted(Cell.money(rest, due.currency()).phrase()),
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
    String reference =
        payIns()
            .reference(
                account,
                due.reference(),
                text ->
                    payments
                        .paidIn(new CardPayments.Payment(member, currency, rest, text))
                        .isPresent());
    Action payIn = PayInTasks.payIn(button, member, List.of("cards", "member", "pay-in", member));
    return PayInTasks.withAmount(payIn, Cell.money(rest, currency), reference)
        .concerns(account)
        .mayRepeat(
            earlierPayIns().precedents(account, Map.of(), amount -> Cell.money(amount, currency)))
        .books(
            PayInTasks.credit(Code.PAY_IN, Accounts.outside(member, currency), account, currency),
            APPROVAL);
  }

  static Action draw(WindowLog.Window window, Shortfall one) {
    String currency = window.currency();
    String member = one.member();
    return change(
            "Draw collateral",
            "Moves "
                + Cell.money(one.draw(), currency).phrase()
                + " of the collateral of "
                + member
                + " to its settlement account.",
            "draw",
            window)
        .then(List.of("--member", member))
        .books(
            state(window, "draw " + Money.format(one.draw(), currency) + " of " + member),
            APPROVAL,
            Term.money(
                Code.COLLATERAL_DRAWN,
                new Movement(
                    Accounts.collateral(member, currency),
                    Accounts.settlement(member, currency),
                    one.draw(),
                    currency)));
  }

  static Action cover(WindowLog.Window window) {
    long missing = window.shortfalls().stream().mapToLong(Shortfall::missing).sum();
    return change(
            "Request network cover",
            "The network pays all shortfalls of window %d, now %s, when it settles. The short members then owe them to the network."
                .formatted(window.number(), Cell.money(missing, window.currency()).phrase()),
            "cover",
            window)
        .books(state(window, "cover"), APPROVAL)
        .drastic();
  }

  static Action carry(WindowLog.Window window) {
    return change(
            "Carry the window",
            "Window %d ends unsettled in %s. All its nets are carried into the next window, and no creditor is paid until then."
                .formatted(window.number(), window.currency()),
            "carry",
            window)
        .books(state(window, "carried"), APPROVAL)
        .drastic();
  }

  static Action settle(WindowLog.Window window) {
    return change(
            "Settle the window",
            "Debtors pay their nets of window %d in %s, and creditors receive theirs."
                .formatted(window.number(), window.currency()),
            "settle",
            window)
        .books(state(window, "settled"))
        .previewed();
  }

  private static Action change(String button, String effect, String verb, WindowLog.Window window) {
    return new Action(
            button,
            effect,
            List.of(
                "cards",
                "window",
                verb,
                Integer.toString(window.number()),
                "--currency",
                window.currency()))
        .concerns("window " + window.number() + ' ' + window.currency());
  }

  /** The state that follows the one on the page, so a window that has moved on is not changed. */
  private static Term state(WindowLog.Window window, String reason) {
    return Term.marker(
        Code.WINDOW_STATE,
        window.currency() + ' ' + (window.latest().change().number() + 1) + ' ' + reason + " by ",
        "");
  }

  static Action decide(DisputeStep filed, String winner) {
    String currency = filed.record().currency();
    String loser = winner.equals(filed.issuer()) ? filed.acquirer() : filed.issuer();
    return new Action(
            "Decide for " + winner,
            "Ends the arbitration: %s gets or keeps the contested %s, and %s pays the fee of %s. A decision is final."
                .formatted(
                    winner,
                    Cell.money(filed.record().amount(), currency).phrase(),
                    loser,
                    Cell.money(filed.fee(), currency).phrase()),
            List.of("cards", "dispute", "decide", filed.caseName(), winner))
        .concerns(filed.caseName())
        .previewed();
  }
}
