package io.tallystick.fx.app.console.own;

import io.tallystick.base.Lazy;
import io.tallystick.fx.app.console.DeskDay;
import io.tallystick.fx.bilateral.desk.BilateralDesk;
import io.tallystick.fx.bilateral.event.Amount;
import io.tallystick.fx.bilateral.rules.Wait;
import io.tallystick.fx.bilateral.tasks.BilateralTask;
import io.tallystick.fx.bilateral.tasks.BilateralTasks;
import io.tallystick.fx.bilateral.tasks.PayableWaits;
import io.tallystick.fx.trades.load.Member;
import io.tallystick.program.console.Cell;
import java.time.Duration;
import java.util.HashSet;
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

  public OwnDay(BilateralDesk desk, Reading reading) {
    super(reading);
    this.desk = desk;
    this.waits = new Lazy<>(() -> new PayableWaits(desk, nostros().memberMoney()));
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
   * The tasks apart from routine waits. A debit's own task stands for the payables that it holds,
   * and one task for all that a stop holds.
   */
  List<BilateralTask> exceptions() {
    Set<String> subjects = tasks().stream().map(BilateralTask::subject).collect(Collectors.toSet());
    Set<String> stopped = new HashSet<>();
    return tasks().stream()
        .filter(one -> !isRoutine(one))
        .filter(one -> !is(one, Wait.Reason.PAYMENTS_STOPPED) || stopped.add(one.counterparty()))
        .map(one -> is(one, Wait.Reason.PAYMENTS_STOPPED) ? wholeStop(one) : one)
        .filter(
            one ->
                !is(one, Wait.Reason.DEBIT_UNAPPLIED)
                    || one.entry().filter(subjects::contains).isEmpty())
        .toList();
  }

  /** Under "receive first", every order waits for a receipt that comes on its value date. */
  private boolean isRoutine(BilateralTask task) {
    return awaitsApproval(task) || (is(task, Wait.Reason.EXPOSURE_LIMIT) && isFarOff(task));
  }

  boolean isFarOff(BilateralTask task) {
    return task.deadline().filter(clock().now().plus(SOON)::isBefore).isPresent();
  }

  private BilateralTask wholeStop(BilateralTask first) {
    String bank = first.counterparty();
    List<Amount> held =
        desk.orders().open().stream()
            .filter(one -> one.fixing().name().counterparty().equals(bank))
            .map(one -> one.leg().open())
            .toList();
    String totals =
        Amount.totals(held.stream()).stream().map(Amount::text).collect(Collectors.joining(", "));
    String text =
        "the stop of all payments to %s holds %s: %s"
            .formatted(bank, Cell.counted(held.size(), "payable"), totals);
    return new BilateralTask(first.code(), bank, bank, text, first.deadline(), first.remedies());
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
