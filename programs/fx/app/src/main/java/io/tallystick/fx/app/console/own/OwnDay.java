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
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** A bank's own desk at one reading of a page. The costly figures are computed on first use. */
public final class OwnDay extends DeskDay {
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
   * The tasks apart from the routine approval of payment runs. A debit's own task stands for the
   * payables that it holds, and a stop's first payable for all that it stops.
   */
  List<BilateralTask> exceptions() {
    Set<String> subjects = tasks().stream().map(BilateralTask::subject).collect(Collectors.toSet());
    Set<String> stopped = new HashSet<>();
    return tasks().stream()
        .filter(one -> !awaitsApproval(one))
        .filter(
            one ->
                !one.code().equals(Wait.Reason.PAYMENTS_STOPPED.code())
                    || stopped.add(one.counterparty()))
        .filter(
            one ->
                !one.code().equals(Wait.Reason.DEBIT_UNAPPLIED.code())
                    || one.entry().filter(subjects::contains).isEmpty())
        .toList();
  }

  static boolean awaitsApproval(BilateralTask task) {
    return task.code().equals(Wait.Reason.AWAITING_APPROVAL.code());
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
