package io.tallystick.cards.console;

import io.tallystick.cards.dispute.CaseState;
import io.tallystick.cards.dispute.DisputeStep;
import io.tallystick.cards.exchange.RefusalNotices;
import io.tallystick.cards.flow.CardPayments;
import io.tallystick.cards.ledger.Accounts;
import io.tallystick.cards.ledger.Code;
import io.tallystick.cards.window.Shortfall;
import io.tallystick.cards.window.WindowState;
import io.tallystick.nostro.console.BankTasks;
import io.tallystick.program.console.Address;
import io.tallystick.program.console.Cell;
import io.tallystick.program.console.PayInTasks;
import io.tallystick.program.console.Task;
import io.tallystick.program.console.Tone;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiPredicate;

/**
 * The operator's tasks. Each follows from the ledger or a stored notice, so it survives a restart.
 */
record ClearingTasks(ClearingDay day) {
  /** With more arbitrations, a task leads to their list. */
  private static final int DECISIONS_MAX = 2;

  List<Task> all() {
    List<Task> tasks = new ArrayList<>(shortfalls((window, member) -> true));
    day.tables().members().keySet().forEach(member -> tasks.addAll(refusal(member)));
    tasks.addAll(arbitrations());
    tasks.addAll(new BankTasks(day.nostros()).all(Links.MEMBERS));
    return tasks;
  }

  /** The missing funds of some windows and members. */
  List<Task> shortfalls(BiPredicate<Integer, String> isWanted) {
    List<WindowLog.Window> unsettled = day.windows().unsettled();
    if (unsettled.isEmpty()) {
      return List.of();
    }
    PayInTasks payIns = new PayInTasks(day.ledger().awaitingApproval(), Code.PAY_IN);
    List<Task> tasks = new ArrayList<>();
    for (WindowLog.Window window : unsettled) {
      List<Shortfall> shortfalls = window.shortfalls();
      for (Shortfall one : shortfalls) {
        // Made even if it is not wanted, since it uses up waiting pay-ins.
        Task task = shortfall(window, one, payIns);
        if (isWanted.test(window.number(), one.member())) {
          tasks.add(task);
        }
      }
      if (shortfalls.isEmpty()
          && window.state() == WindowState.HELD
          && isWanted.test(window.number(), "")) {
        tasks.add(funded(window));
      }
    }
    return tasks;
  }

  private Task shortfall(WindowLog.Window window, Shortfall one, PayInTasks payIns) {
    String currency = window.currency();
    String account = Accounts.settlement(one.member(), currency);
    long waiting = payIns.takeWaiting(account, one.missing());
    boolean isHeld = window.state() == WindowState.HELD;
    String deadline =
        window
            .deadline()
            .map(
                at ->
                    " Funding deadline: "
                        + day.clock().text(at)
                        + ", "
                        + day.clock().left(at)
                        + '.')
            .orElse("");
    Task task =
        new Task(
                waiting == one.missing() ? Tone.INFO : isHeld ? Tone.BAD : Tone.WARN,
                one.member() + " is short by " + Cell.money(one.missing(), currency).phrase(),
                "Window %d is %s: %s.%s"
                    .formatted(
                        window.number(),
                        isHeld ? "held" : "being funded",
                        one.text(currency),
                        deadline))
            .see("Window " + window.number(), Address.of(Links.WINDOWS, window.number()));
    if (waiting > 0) {
      PayInTasks.withApproval(task, "A pay-in of " + Cell.money(waiting, currency).phrase());
    }
    long rest = one.missing() - waiting;
    if (rest > 0) {
      CardPayments payments = new CardPayments(day.ledger());
      String reference =
          payIns.reference(
              account,
              "window-" + window.number(),
              text ->
                  payments
                      .paidIn(new CardPayments.Payment(one.member(), currency, rest, text))
                      .isPresent());
      String amount = Cell.money(rest, currency).number().toPlainString();
      task.command(
          "Once the money has arrived, record it with",
          List.of("cards", "pay-in", one.member(), currency, amount, "--reference", reference));
    }
    return task;
  }

  /** A server settles it in its next round, unless the ledger refuses. */
  private static Task funded(WindowLog.Window window) {
    String number = Integer.toString(window.number());
    return new Task(
            Tone.WARN,
            "Window " + number + " is funded, but still held",
            "No member is short in "
                + window.currency()
                + " now. On record: "
                + window.latest().change().reason()
                + '.')
        .see("Window " + number, Address.of(Links.WINDOWS, number))
        .command(
            "Settle it with",
            List.of("cards", "window", "settle", number, "--currency", window.currency()));
  }

  /** A member's refused file, until a file of that number is accepted. */
  List<Task> refusal(String member) {
    return RefusalNotices.latest(day.out(), member)
        .filter(
            notice ->
                day.files()
                    .find(member + '/' + notice.sequence())
                    .filter(file -> file.taken().time().isAfter(notice.written()))
                    .isEmpty())
        .map(
            notice ->
                new Task(
                        Tone.BAD,
                        (notice.sequence() == 0 ? "A file" : "File " + notice.sequence())
                            + " of "
                            + member
                            + " was refused",
                        "At %s, with \"%s\". Nothing of it is cleared until %s sends a correct file."
                            .formatted(day.clock().text(notice.written()), notice.text(), member))
                    .see(member, Address.of(Links.MEMBERS, member)))
        .stream()
        .toList();
  }

  List<Task> arbitrations() {
    List<CaseState> open = day.openCases().stream().filter(CaseState::isInArbitration).toList();
    List<Task> tasks =
        new ArrayList<>(open.stream().limit(DECISIONS_MAX).map(this::decision).toList());
    if (open.size() > DECISIONS_MAX) {
      tasks.add(
          new Task(
                  Tone.WARN,
                  Cell.counted(open.size() - DECISIONS_MAX, "more arbitration") + " to decide",
                  "The page of each sale has the commands.")
              .see("Arbitrations", Address.of(Links.DISPUTES, "cases.state", "Arbitration")));
    }
    return tasks;
  }

  Task decision(CaseState filed) {
    DisputeStep step = filed.step();
    String amount = Cell.money(step.record().amount(), step.record().currency()).phrase();
    Task task =
        new Task(
                Tone.WARN,
                "A dispute over " + amount + " is due for decision",
                "%s filed for arbitration against %s at %s, reason %s."
                    .formatted(
                        step.party(),
                        step.otherParty(),
                        day.clock().text(filed.booked()),
                        step.reason()))
            .see("The sale", Address.of(Links.SALES, step.record().arn()));
    return task.command(
            "For the issuer", List.of("cards", "dispute", "decide", step.caseName(), step.issuer()))
        .command(
            "Or for the acquirer",
            List.of("cards", "dispute", "decide", step.caseName(), step.acquirer()));
  }
}
