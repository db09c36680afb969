package io.tallystick.fx.app.console.own;

import io.tallystick.fx.app.console.DeskActions;
import io.tallystick.fx.app.console.FixSessionTasks;
import io.tallystick.fx.app.console.Links;
import io.tallystick.fx.bilateral.rules.Wait;
import io.tallystick.fx.bilateral.tasks.BilateralTask;
import io.tallystick.fx.trades.book.Trade;
import io.tallystick.fx.trades.error.DeskError;
import io.tallystick.nostro.console.BankTasks;
import io.tallystick.program.console.Cell;
import io.tallystick.program.console.Table;
import io.tallystick.program.console.Task;
import io.tallystick.program.console.Tone;
import io.tallystick.program.console.action.Action;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** The tasks of a bank's own desk, with their buttons. */
final class OwnTasks {
  /** Without a selection, the first page has the steps of this many exceptions. */
  private static final int UNSELECTED_MAX = 3;

  private static final int ROWS = 10;
  private static final int OF_COUNTERPARTY_MAX = 20;

  private final OwnDay own;
  private final DeskActions actions;

  OwnTasks(OwnDay own, DeskActions actions) {
    this.own = own;
    this.actions = actions;
  }

  OwnTasks(OwnDay own) {
    this(own, new DeskActions(own));
  }

  Table<BilateralTask> table() {
    return new Table<>("exceptions", "Exceptions", own.exceptions())
        .note(
            "Select rows to see their steps below. Without a selection, those of the first three are shown.")
        .selectable(one -> one.code() + ' ' + one.subject())
        .text("Subject", one -> Cell.text(one.subject()))
        .text(
            "With",
            one -> one.counterparty().isEmpty() ? Cell.EMPTY : Links.bank(one.counterparty()))
        .text("Cause", one -> Cell.text(sentence(own.clock().localised(one.text()))))
        .text("Cut-off", one -> one.deadline().map(own.clock()::deadline).orElse(Cell.EMPTY))
        .state("Kind", one -> Cell.badge(kind(one.code()), tone(one)))
        .text(
            "Step",
            one -> own.isRequested(one) ? Cell.badge("awaits approval", Tone.INFO) : Cell.EMPTY)
        .rowsPerPage(ROWS);
  }

  /** One task with the steps that apply to all of several exceptions; empty if there are none. */
  private Optional<Task> together(List<BilateralTask> selected) {
    List<Action> steps = RemedyActions.ofAll(selected);
    if (steps.isEmpty()) {
      return Optional.empty();
    }
    Task task =
        new Task(
            selected.stream().map(this::tone).max(Comparator.naturalOrder()).orElseThrow(),
            Cell.counted(selected.size(), "selected exception"),
            "One step covers all of them.");
    steps.forEach(step -> task.or("If it is right for each of them", actions.atDesk(step)));
    return Optional.of(task);
  }

  List<Task> all(List<BilateralTask> selected) {
    List<Task> tasks = new ArrayList<>();
    if (own.ledger().holdsPayOuts()) {
      tasks.add(
          new Task(
              Tone.WARN,
              "A recovery has stopped all netting and payments",
              "Import the trades, confirmations, advices and statements since the recovered time. Then run pay-out resume."));
    }
    tasks.addAll(new FixSessionTasks(own, actions).all());
    together(selected).ifPresent(tasks::add);
    (selected.isEmpty() ? own.exceptions().stream().limit(UNSELECTED_MAX) : selected.stream())
        .map(this::task)
        .forEach(tasks::add);
    tasks.addAll(new RunTasks(own, actions).all());
    // Counterparties have no debts that a pay-in would end.
    tasks.addAll(
        new BankTasks(own.nostros()).all(Links.BANKS, (task, debt) -> {}, own.entriesWithTasks()));
    return tasks;
  }

  List<Task> ofCounterparty(String bank) {
    List<Task> tasks =
        first(own.tasks().stream().filter(one -> one.counterparty().equals(bank)).toList());
    if (own.desk().settlements().of(bank).stop().isEmpty()) {
      Action stop =
          new Action(
              "Stop payments to " + bank,
              "Stops all further orders to %s at once. Only two people can resume them."
                  .formatted(bank),
              DeskActions.fx("payment", "stop", bank));
      tasks.add(
          new Task(
                  Tone.PLAIN,
                  "Payments to " + bank + " are not stopped",
                  "A stop needs no approval.")
              .or("If it is in trouble", actions.atDesk(stop.drastic().previewed())));
    }
    return tasks;
  }

  List<Task> ofTrade(Trade trade) {
    return own.tasks().stream()
        .filter(one -> one.subject().equals(trade.label()))
        .map(this::task)
        .toList();
  }

  private List<Task> first(List<BilateralTask> all) {
    Map<String, List<BilateralTask>> byKind =
        all.stream()
            .collect(
                Collectors.groupingBy(
                    BilateralTask::code, LinkedHashMap::new, Collectors.toList()));
    List<Task> tasks = new ArrayList<>();
    for (List<BilateralTask> kind : byKind.values()) {
      kind.stream().limit(OF_COUNTERPARTY_MAX).forEach(one -> tasks.add(task(one)));
      if (kind.size() > OF_COUNTERPARTY_MAX) {
        tasks.add(rest(kind.subList(OF_COUNTERPARTY_MAX, kind.size())));
      }
    }
    return tasks;
  }

  private Task rest(List<BilateralTask> rest) {
    BilateralTask next = rest.get(0);
    String when =
        next.deadline().map(at -> "The next cut-off is " + own.clock().due(at) + ". ").orElse("");
    return new Task(
            tone(next),
            kind(next.code()) + ": " + Cell.counted(rest.size(), "further task"),
            when + "They follow as these end.")
        .see("Counterparties", Links.BANKS);
  }

  private Task task(BilateralTask one) {
    boolean isItem = one.code().equals(DeskError.RECEIPT_UNAPPLIED.code());
    String when = one.deadline().map(at -> " Cut-off " + own.clock().due(at) + '.').orElse("");
    Task task =
        new Task(
                tone(one),
                kind(one.code()) + ": " + (isItem ? one.counterparty() : one.subject()),
                sentence(own.clock().localised(one.text())) + when)
            .see(
                one.counterparty().isEmpty()
                    ? Links.nostro(one.subject())
                    : Links.bank(one.counterparty()));
    if (own.isRequested(one)) {
      task.awaitsApproval("A step");
    }
    for (BilateralTask.Remedy remedy : one.remedies()) {
      // Each rests on a fact that only the operator knows, so none is the usual step.
      Action action = RemedyActions.of(one, remedy, own.clock());
      // The commands below bank have no option for the desk's folder.
      task.or(
          "If " + own.clock().localised(remedy.when()),
          remedy.words().get(1).equals("bank") ? action : actions.atDesk(action));
    }
    if (one.code().equals(Wait.Reason.NOSTRO_SHORT.code())) {
      own.waits().outlook().projection().funds().values().stream()
          .filter(funds -> funds.nostro().equals(one.subject()))
          .forEach(
              funds ->
                  task.or(
                      "If no notice will report the funding",
                      actions.atDesk(RemedyActions.recordFunding(funds))));
    }
    return task;
  }

  private Tone tone(BilateralTask task) {
    if (task.deadline().filter(own.clock().now()::isAfter).isPresent()) {
      return Tone.BAD;
    }
    return own.isFarOff(task) || OwnDay.awaitsApproval(task) ? Tone.INFO : Tone.WARN;
  }

  /** The code of a task or a state in words. To a dealer, a "fixing" is a benchmark rate. */
  static String kind(String code) {
    return switch (code) {
      case "fixing_unagreed" -> "Net not agreed";
      case "fixing_held" -> "Payable held";
      case "fixing_offset" -> "Opposite amount unpaid";
      case "not_fixed" -> "Not booked yet";
      default -> Cell.words(code);
    };
  }

  /** A text may begin with a bank's id, whose case has to stay. */
  static String sentence(String text) {
    return (text.startsWith("the ") ? 'T' + text.substring(1) : text) + '.';
  }
}
