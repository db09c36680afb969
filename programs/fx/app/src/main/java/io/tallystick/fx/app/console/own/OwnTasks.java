package io.tallystick.fx.app.console.own;

import io.tallystick.fx.app.console.DeskActions;
import io.tallystick.fx.app.console.Links;
import io.tallystick.fx.app.console.RefusedReportTasks;
import io.tallystick.fx.bilateral.rules.Wait;
import io.tallystick.fx.bilateral.tasks.BilateralTask;
import io.tallystick.fx.trades.book.Trade;
import io.tallystick.fx.trades.error.DeskError;
import io.tallystick.nostro.console.BankTasks;
import io.tallystick.program.console.Cell;
import io.tallystick.program.console.Task;
import io.tallystick.program.console.Tone;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** The tasks of a bank's own desk, with their buttons. */
final class OwnTasks {
  /** Of one kind. Further ones share a task, so that a busy day cannot fill the page. */
  private static final int ON_FIRST_PAGE_MAX = 3;

  private static final int OF_COUNTERPARTY_MAX = 20;

  /** A task whose cut-off is further away is only a notice. */
  private static final Duration SOON = Duration.ofDays(1);

  private final OwnDay own;
  private final DeskActions actions;

  OwnTasks(OwnDay own, DeskActions actions) {
    this.own = own;
    this.actions = actions;
  }

  OwnTasks(OwnDay own) {
    this(own, new DeskActions(own));
  }

  List<Task> all() {
    List<Task> tasks = new ArrayList<>();
    if (own.ledger().holdsPayOuts()) {
      tasks.add(
          new Task(
              Tone.WARN,
              "A recovery has stopped all fixings and payments",
              "Import the trades, confirmations, advices and statements since the recovered time. Then run pay-out resume."));
    }
    tasks.addAll(first(own.tasks(), ON_FIRST_PAGE_MAX, "Each counterparty's page has more."));
    tasks.addAll(RefusedReportTasks.of(own.desk(), actions::atDesk, actions::cancel));
    // Counterparties have no debts that a pay-in would end.
    tasks.addAll(new BankTasks(own.nostros()).all(Links.BANKS, (task, debt) -> {}));
    return tasks;
  }

  List<Task> ofCounterparty(String bank) {
    return first(
        own.tasks().stream().filter(one -> one.counterparty().equals(bank)).toList(),
        OF_COUNTERPARTY_MAX,
        "They follow as these end.");
  }

  List<Task> ofTrade(Trade trade) {
    return own.tasks().stream()
        .filter(one -> one.subject().equals(trade.label()))
        .map(this::task)
        .toList();
  }

  private List<Task> first(List<BilateralTask> all, int ofOneKind, String whereElse) {
    Map<String, List<BilateralTask>> byKind =
        all.stream()
            .collect(
                Collectors.groupingBy(
                    BilateralTask::code, LinkedHashMap::new, Collectors.toList()));
    List<Task> tasks = new ArrayList<>();
    for (List<BilateralTask> kind : byKind.values()) {
      kind.stream().limit(ofOneKind).forEach(one -> tasks.add(task(one)));
      if (kind.size() > ofOneKind) {
        tasks.add(rest(kind.subList(ofOneKind, kind.size()), whereElse));
      }
    }
    return tasks;
  }

  private Task rest(List<BilateralTask> rest, String whereElse) {
    BilateralTask next = rest.get(0);
    String when =
        next.deadline().map(at -> "The next cut-off is " + own.clock().due(at) + ". ").orElse("");
    return new Task(
            tone(next),
            kind(next.code()) + ": " + Cell.counted(rest.size(), "further task"),
            when + whereElse)
        .see("Counterparties", Links.BANKS);
  }

  private Task task(BilateralTask one) {
    boolean isItem = one.code().equals(DeskError.RECEIPT_UNAPPLIED.code());
    String when = one.deadline().map(at -> " Cut-off " + own.clock().due(at) + '.').orElse("");
    Task task =
        new Task(
                tone(one),
                kind(one.code()) + ": " + (isItem ? one.counterparty() : one.subject()),
                sentence(one.text()) + when)
            .see(Links.bank(one.counterparty()));
    for (BilateralTask.Remedy remedy : one.remedies()) {
      // Each rests on a fact that only the operator knows, so none is the usual step.
      task.or("If " + remedy.when(), actions.atDesk(RemedyActions.of(one, remedy)));
    }
    return task;
  }

  private Tone tone(BilateralTask task) {
    Instant now = own.clock().now();
    if (task.deadline().filter(now::isAfter).isPresent()) {
      return Tone.BAD;
    }
    return task.deadline().filter(now.plus(SOON)::isBefore).isPresent()
            || task.code().equals(Wait.Reason.AWAITING_APPROVAL.code())
        ? Tone.INFO
        : Tone.WARN;
  }

  /** The code of a task or a state in words. */
  static String kind(String code) {
    return code.equals(Wait.Reason.FIXING_UNAGREED.code()) ? "Net not agreed" : Cell.words(code);
  }

  /** A text may begin with a bank's id, whose case has to stay. */
  static String sentence(String text) {
    return (text.startsWith("the ") ? 'T' + text.substring(1) : text) + '.';
  }
}
