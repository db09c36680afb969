package io.tallystick.cards.console;

import io.tallystick.cards.dispute.CaseState;
import io.tallystick.cards.dispute.DisputeStep;
import io.tallystick.cards.file.MemberName;
import io.tallystick.cards.ledger.Code;
import io.tallystick.cards.mailbox.RefusalNotices;
import io.tallystick.cards.payment.CardPayments;
import io.tallystick.cards.window.Funds;
import io.tallystick.cards.window.Shortfall;
import io.tallystick.cards.window.StateChange;
import io.tallystick.cards.window.WindowState;
import io.tallystick.nostro.console.BankTasks;
import io.tallystick.nostro.money.Debts;
import io.tallystick.program.console.Address;
import io.tallystick.program.console.Cell;
import io.tallystick.program.console.Task;
import io.tallystick.program.console.Tone;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BiPredicate;

/**
 * The operator's tasks. Each follows from the ledger or a stored notice, so it survives a restart.
 */
record ClearingTasks(ClearingDay day, ClearingActions actions) {
  /** With more arbitrations, a task leads to their list. */
  private static final int DECISIONS_MAX = 2;

  ClearingTasks(ClearingDay day) {
    this(day, new ClearingActions(day));
  }

  List<Task> all() {
    List<Task> tasks = new ArrayList<>(shortfalls((window, member) -> true));
    // A member that has left cannot send the file again, so its task would never end.
    day.tables().members().values().stream()
        .filter(member -> !member.left())
        .forEach(member -> tasks.addAll(refusal(member.code())));
    tasks.addAll(arbitrations());
    tasks.addAll(members().all());
    // The nostro accounts know only the debts of members that have paid through them.
    List<Debts.Debt> others =
        new ArrayList<>(day.nostros().debts(List.copyOf(day.tables().members().keySet())));
    tasks.addAll(
        new BankTasks(day.nostros())
            .all(
                Links.MEMBERS,
                (task, debt) -> {
                  others.remove(debt);
                  addPayIn(task, debt);
                }));
    tasks.addAll(debts(others));
    return tasks;
  }

  MemberTasks members() {
    return new MemberTasks(day, actions);
  }

  List<Task> debts(List<Debts.Debt> debts) {
    BankTasks tasks = new BankTasks(day.nostros());
    return debts.stream().map(debt -> tasks.debt(debt, Links.MEMBERS, this::addPayIn)).toList();
  }

  private void addPayIn(Task task, Debts.Debt debt) {
    actions.addPayIn(
        task,
        new CardPayments.Payment(debt.member(), debt.currency(), debt.amount(), "debt"),
        actions.takeWaiting(debt.member(), debt.currency(), debt.amount()));
    members().addRemedies(task, debt);
  }

  /** The missing funds of some windows and members. */
  List<Task> shortfalls(BiPredicate<Integer, String> isWanted) {
    List<Task> tasks = new ArrayList<>();
    for (WindowLog.Window window : day.windows().unsettled()) {
      List<Shortfall> shortfalls = window.shortfalls();
      for (Shortfall one : shortfalls) {
        // Made even if it is not wanted, since it uses up waiting pay-ins.
        Task task = shortfall(window, one);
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

  private Task shortfall(WindowLog.Window window, Shortfall one) {
    String currency = window.currency();
    long waiting = actions.takeWaiting(one.member(), currency, one.missing());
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
    actions.addPayIn(
        task,
        new CardPayments.Payment(
            one.member(), currency, one.missing(), "window-" + window.number()),
        waiting);
    if (isHeld && waiting < one.missing()) {
      if (one.draw() > 0) {
        task.or("If it does not pay", ClearingActions.draw(window, one));
      }
      addCover(task, window);
      task.or("If the creditors can wait", ClearingActions.carry(window));
      members().addSuspension(task, one.member());
    }
    return task;
  }

  /** Offers the cover only if the network can pay it, and otherwise the pay-in that it needs. */
  private void addCover(Task task, WindowLog.Window window) {
    StateChange state = window.latest().change();
    String currency = window.currency();
    Map<String, Funds> funds = day.windows().reads().funds(window.nets(), currency);
    boolean isNetworkShort =
        Shortfall.of(window.nets(), funds).stream()
            .anyMatch(one -> one.member().equals(MemberName.NETWORK));
    if (state.covered() || isNetworkShort || !day.networkClears(currency)) {
      return;
    }
    List<Shortfall> lacking = Shortfall.unpaid(state.withCover(), window.nets(), funds);
    if (lacking.isEmpty()) {
      task.or("If the network bears the risk", ClearingActions.cover(window));
      return;
    }
    String reference = "cover-" + window.number();
    actions.addNetworkPayIn(
        task,
        new CardPayments.Payment(
            MemberName.NETWORK, currency, lacking.get(0).missing(), reference));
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
        .step("Once that cause has ended", ClearingActions.settle(window))
        .or("If the creditors can wait", ClearingActions.carry(window));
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
                  "The page of each sale has the decision.")
              .see("Arbitrations", Address.of(Links.DISPUTES, "cases.state", "Arbitration")));
    }
    return tasks;
  }

  Task decision(CaseState filed) {
    DisputeStep step = filed.step();
    String amount = Cell.money(step.record().amount(), step.record().currency()).phrase();
    boolean isWaiting =
        day.ledger().awaitingApproval().stream()
            .anyMatch(
                row ->
                    row.code() == Code.ARBITRATION
                        && row.note()
                            .contains(step.record().arn() + '|' + step.record().reference() + '|'));
    Task task =
        new Task(
                isWaiting ? Tone.INFO : Tone.WARN,
                "A dispute over " + amount + " is due for decision",
                "%s filed for arbitration against %s at %s, reason %s."
                    .formatted(
                        step.party(),
                        step.otherParty(),
                        day.clock().text(filed.booked()),
                        step.reason()))
            .see("The sale", Address.of(Links.SALES, step.record().arn()));
    return isWaiting
        ? task.awaitsApproval("A decision")
        : task.or("For the issuer", ClearingActions.decide(step, step.issuer()))
            .or("For the acquirer", ClearingActions.decide(step, step.acquirer()));
  }
}
