package io.tallystick.fx.app.console.own;

import io.tallystick.base.Lazy;
import io.tallystick.fx.app.console.DeskDay;
import io.tallystick.fx.bilateral.desk.BilateralDesk;
import io.tallystick.fx.bilateral.event.Amount;
import io.tallystick.fx.bilateral.rules.Wait;
import io.tallystick.fx.bilateral.tasks.BilateralTask;
import io.tallystick.fx.bilateral.tasks.BilateralTasks;
import io.tallystick.fx.bilateral.tasks.PayableWaits;
import io.tallystick.fx.bilateral.tasks.RequestedSteps;
import io.tallystick.fx.trades.load.Member;
import io.tallystick.program.console.Cell;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** A bank's own desk at one reading of a page. The costly figures are computed on first use. */
public final class OwnDay extends DeskDay {
  /** A task whose cut-off is further away is only a notice. */
  private static final Duration SOON = Duration.ofDays(1);

  private final BilateralDesk desk;
  private final Lazy<PayableWaits> waits;
  private final Lazy<List<BilateralTask>> tasks;
  private final Lazy<RequestedSteps> requested;

  public OwnDay(BilateralDesk desk, Reading reading) {
    super(reading);
    this.desk = desk;
    this.waits = new Lazy<>(() -> new PayableWaits(desk, nostros().memberMoney()));
    this.requested =
        new Lazy<>(
            () ->
                new RequestedSteps(
                    desk.ledger().awaitingApproval(), nostros().memberMoney().ids()));
    this.tasks = new Lazy<>(() -> BilateralTasks.of(desk, waits()));
  }

  @Override
  protected String matchedWord() {
    return "confirmed";
  }

  @Override
  public BilateralDesk desk() {
    return desk;
  }

  PayableWaits waits() {
    return waits.get();
  }

  /** Earliest cut-off first. */
  List<BilateralTask> tasks() {
    return tasks.get();
  }

  /**
   * The tasks apart from routine waits. A debit's own task stands for the payables that it holds.
   */
  List<BilateralTask> exceptions() {
    Set<String> subjects = tasks().stream().map(BilateralTask::subject).collect(Collectors.toSet());
    return tasks().stream()
        .filter(one -> !awaitsApproval(one))
        .filter(
            one ->
                !is(one, Wait.Reason.DEBIT_UNAPPLIED)
                    || one.entry().filter(subjects::contains).isEmpty())
        .toList();
  }

  /** The entries whose open items have a task of the desk. */
  Set<String> entriesWithTasks() {
    return tasks().stream().flatMap(one -> one.entry().stream()).collect(Collectors.toSet());
  }

  /** Whether one of the task's steps waits for its approval. */
  boolean isRequested(BilateralTask task) {
    return requested.get().covers(task);
  }

  boolean isFarOff(BilateralTask task) {
    return task.deadline().filter(clock().now().plus(SOON)::isBefore).isPresent();
  }

  private static boolean is(BilateralTask task, Wait.Reason reason) {
    return task.code().equals(reason.code());
  }

  static boolean awaitsApproval(BilateralTask task) {
    return is(task, Wait.Reason.AWAITING_APPROVAL);
  }

  Member bank() {
    return rules().tables().members().get(desk.timetable().ownBank().member());
  }

  List<Member> counterparties() {
    return banks().stream().filter(one -> !one.id().equals(bank().id())).toList();
  }

  /** Without the sign. */
  static Cell money(Amount amount) {
    return Cell.money(amount.size(), amount.currency(), amount.scale());
  }

  static Cell unlessZero(Amount amount) {
    return amount.minor() == 0 ? Cell.EMPTY : money(amount);
  }
}
