package io.tallystick.cards.app.console;

import io.tallystick.cards.app.mailbox.RefusalNotices;
import io.tallystick.cards.clearing.dispute.CaseState;
import io.tallystick.cards.scheme.event.clearing.DisputePayment;
import io.tallystick.cards.scheme.event.clearing.DisputeStep;
import io.tallystick.cards.scheme.event.settlement.StateChange;
import io.tallystick.cards.scheme.event.settlement.WindowState;
import io.tallystick.cards.scheme.file.MemberName;
import io.tallystick.cards.scheme.window.FundingTotal;
import io.tallystick.cards.scheme.window.FundingTotals;
import io.tallystick.cards.scheme.window.Funds;
import io.tallystick.cards.scheme.window.Shortfall;
import io.tallystick.cards.settlement.payment.CardPayments.Payment;
import io.tallystick.nostro.console.BankTasks;
import io.tallystick.nostro.money.Debts;
import io.tallystick.program.console.Address;
import io.tallystick.program.console.Cell;
import io.tallystick.program.console.Downloads;
import io.tallystick.program.console.Task;
import io.tallystick.program.console.Tone;
import io.tallystick.program.currency.Money;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.BiPredicate;

/**
 * The operator's tasks. Each follows from the ledger or a stored notice, so it survives a restart.
 */
final class ClearingTasks {
  /** With more arbitrations, a task leads to their list. */
  private static final int DECISIONS_MAX = 2;

  private final ClearingDay day;
  private final ClearingActions actions;

  ClearingTasks(ClearingDay day, ClearingActions actions) {
    this.day = day;
    this.actions = actions;
  }

  ClearingTasks(ClearingDay day) {
    this(day, new ClearingActions(day));
  }

  List<Task> all() {
    List<Task> tasks = new ArrayList<>(shortfalls((window, member) -> true));
    // A member that has left cannot send the file again, so its task would never end.
    day.tables().members().values().stream()
        .filter(member -> !member.left())
        .forEach(member -> tasks.addAll(refusal(member.code())));
    tasks.addAll(new AdmissionTasks(day).open());
    tasks.addAll(new RoutedIssuers(day).tasks());
    tasks.addAll(arbitrations());
    tasks.addAll(TableTasks.of(day));
    tasks.addAll(new CreditTasks(day).all());
    tasks.addAll(members().all());
    // The nostro accounts know only the debts of members that have paid through them.
    List<Debts.Debt> others =
        new ArrayList<>(day.nostros().debts(List.copyOf(day.tables().members().keySet())));
    BiConsumer<Task, Debts.Debt> listed = (task, debt) -> others.remove(debt);
    tasks.addAll(new BankTasks(day.nostros()).all(Links.MEMBERS, listed.andThen(this::addPayIn)));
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
    actions.addPayIn(task, new Payment(debt.member(), debt.currency(), debt.amount(), "debt"));
    members().addRemedies(task, debt);
  }

  /** The missing funds of some windows and members. */
  List<Task> shortfalls(BiPredicate<Integer, String> isWanted) {
    List<Task> tasks = new ArrayList<>();
    Map<String, FundingTotals> totals = new HashMap<>();
    for (WindowLog.Window window : day.windows().unsettled()) {
      List<Shortfall> shortfalls = window.shortfalls();
      for (Shortfall one : shortfalls) {
        if (isWanted.test(window.number(), one.member())) {
          tasks.add(
              shortfall(
                  window, one, totals.computeIfAbsent(window.currency(), day.windows()::totals)));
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

  private Task shortfall(WindowLog.Window window, Shortfall one, FundingTotals totals) {
    String currency = window.currency();
    FundingTotal total = totals.of(one.member(), window.latest().change());
    Payment due = new Payment(one.member(), currency, total.total(), "window-" + window.number());
    boolean isPaid = actions.waiting(due) == due.amount();
    boolean isHeld = window.state() == WindowState.HELD;
    Task task =
        new Task(
                isPaid ? Tone.INFO : isHeld ? Tone.BAD : Tone.WARN,
                one.member() + " is short by " + Money.named(one.missing(), currency),
                why(window, one, total))
            .see(Links.window(window.number()));
    actions.addPayIn(task, due);
    if (isHeld && !isPaid) {
      if (one.draw() > 0) {
        task.or("If it does not pay", ClearingActions.draw(window, one));
      }
      addCover(task, window, totals);
      task.or("If the creditors can wait", ClearingActions.carry(window));
      members().addSuspension(task, one.member());
    }
    return task;
  }

  private String why(WindowLog.Window window, Shortfall one, FundingTotal total) {
    String currency = window.currency();
    StateChange latest = window.latest().change();
    String state = window.state() == WindowState.HELD ? "held" : "being funded";
    List<String> sentences = new ArrayList<>();
    sentences.add("Window %d is %s: %s.".formatted(window.number(), state, one.text(currency)));
    total.text(currency).ifPresent(sentences::add);
    if (latest.covered() && !latest.covers(Shortfall.toCover(window.shortfalls()))) {
      String max = Money.named(latest.coverMax().orElseThrow(), currency);
      sentences.add("The shortfalls now exceed the approved cover of " + max + '.');
    }
    window
        .deadline()
        .ifPresent(at -> sentences.add("Funding deadline: " + day.clock().due(at) + '.'));
    return String.join(" ", sentences);
  }

  /** Offers the cover only if the network can pay it, and otherwise the pay-in that it needs. */
  private void addCover(Task task, WindowLog.Window window, FundingTotals totals) {
    StateChange state = window.latest().change();
    String currency = window.currency();
    Map<String, Funds> funds = day.windows().reads().funds(window.nets(), currency);
    List<Shortfall> shortfalls = Shortfall.of(window.nets(), funds);
    StateChange covered = state.cover(Shortfall.toCover(shortfalls), ClearingActions.ANYONE);
    boolean helps =
        Shortfall.areCovered(covered, shortfalls) && !Shortfall.areCovered(state, shortfalls);
    if (!helps || !day.networkClears(currency)) {
      return;
    }
    if (actions.isCoverWaiting(state)) {
      task.awaitsApproval("A cover");
      return;
    }
    if (Shortfall.unpaid(covered, window.nets(), funds).isEmpty()) {
      task.or("If the network bears the risk", ClearingActions.cover(covered));
      return;
    }
    long missing = totals.of(MemberName.NETWORK, covered).total();
    actions.addNetworkPayIn(
        task, new Payment(MemberName.NETWORK, currency, missing, "cover-" + window.number()));
  }

  /** A server settles it in its next round, unless the ledger refuses. */
  private static Task funded(WindowLog.Window window) {
    String reason = window.latest().change().text();
    return new Task(
            Tone.WARN,
            "Window " + window.number() + " is funded, but still held",
            "No member is short in " + window.currency() + " now. On record: " + reason)
        .see(Links.window(window.number()))
        .step("Once that cause has ended", ClearingActions.settle(window))
        .or("If the creditors can wait", ClearingActions.carry(window));
  }

  /** A member's refused file, until a file of that number is accepted. */
  List<Task> refusal(String member) {
    try {
      return RefusalNotices.latest(day.out(), member).stream()
          .filter(notice -> !isReplaced(notice))
          .map(this::refusal)
          .toList();
    } catch (IOException e) {
      String what = "Refused files of " + member + " are unknown";
      return List.of(new Task(Tone.WARN, what, Downloads.unreadable(e)));
    }
  }

  private boolean isReplaced(RefusalNotices.Notice notice) {
    Optional<AcceptedFile> file = day.files().find(notice.member() + '/' + notice.sequence());
    return file.filter(one -> one.taken().time().isAfter(notice.written())).isPresent();
  }

  private Task refusal(RefusalNotices.Notice notice) {
    String member = notice.member();
    String file = notice.sequence() == 0 ? "A file" : "File " + notice.sequence();
    String why =
        "At %s, with \"%s\". Nothing of it is cleared until %s sends a correct file."
            .formatted(day.clock().text(notice.written()), notice.text(), member);
    return new Task(Tone.BAD, file + " of " + member + " was refused", why)
        .see(Links.member(member));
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
    String amount = Money.named(step.record().amount(), step.record().currency());

    boolean isWaiting =
        day.ledger().awaitingApproval().stream()
            .flatMap(row -> DisputePayment.read(row).stream())
            .anyMatch(payment -> payment.record().caseName().equals(step.caseName()));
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
