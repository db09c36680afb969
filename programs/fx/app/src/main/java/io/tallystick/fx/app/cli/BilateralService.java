package io.tallystick.fx.app.cli;

import io.tallystick.base.TallystickException;
import io.tallystick.fx.bilateral.desk.BilateralDesk;
import io.tallystick.fx.bilateral.event.BilateralEvent;
import io.tallystick.fx.bilateral.event.FixingEvent;
import io.tallystick.fx.bilateral.event.FixingName;
import io.tallystick.fx.bilateral.event.ReceiptEvent;
import io.tallystick.fx.bilateral.event.RunEvent;
import io.tallystick.fx.bilateral.pay.PayableOrders;
import io.tallystick.fx.bilateral.round.BilateralRound;
import io.tallystick.fx.bilateral.rules.Wait;
import io.tallystick.fx.bilateral.tasks.BilateralTask;
import io.tallystick.fx.bilateral.tasks.BilateralTasks;
import io.tallystick.fx.bilateral.tasks.PayableWaits;
import io.tallystick.fx.trades.error.DeskError;
import io.tallystick.fx.trades.report.Amounts;
import io.tallystick.nostro.order.PayOut;
import io.tallystick.program.calendar.Cooldown;
import io.tallystick.program.cli.Attempts;
import io.tallystick.program.cli.ServerLog;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The part of {@code serve} that a bank's own desk has in place of a club's settlement. */
final class BilateralService implements Runnable, BilateralRound.Log {
  /** Each round reads the whole book. */
  private static final Duration BETWEEN_ROUNDS = Duration.ofSeconds(2);

  private static final Duration BETWEEN_WATCHES = Duration.ofMinutes(1);

  /** A task raises an alarm this long before its cut-off. */
  private static final Duration WARNING_TIME = Duration.ofHours(1);

  private static final int ALARMS_AT_ONCE_MAX = 20;

  private final PayableOrders payables;
  private final BilateralDesk desk;
  private final ServerLog log;
  private final DayLog orders;
  private final RoundParts parts;
  private final List<Attempts.Work> steps;
  private final Set<String> alarmed = new HashSet<>();
  private final Cooldown afterRound = new Cooldown(BETWEEN_ROUNDS);
  private final Cooldown afterWatch = new Cooldown(BETWEEN_WATCHES);

  BilateralService(
      PayableOrders payables, DeskFolder place, RoundParts parts, ServerLog log, String who) {
    this.payables = payables;
    this.desk = payables.desk();
    this.log = log;
    this.orders = new DayLog(log, new Amounts(desk.scales()));
    BilateralRound round =
        new BilateralRound(
            payables, new BilateralRound.Folders(place.bank(), place.messages()), this, who);
    this.parts = parts;
    this.steps = round.parts();
  }

  @Override
  public void run() {
    if (afterRound.isOver(desk.clock().instant())) {
      for (int step = 0; step < steps.size(); step++) {
        parts.run("step " + step, steps.get(step));
      }
      parts.run("watch", this::watch);
      afterRound.begin(desk.clock().instant());
    }
  }

  private void watch() {
    Instant now = desk.clock().instant();
    if (!afterWatch.isOver(now)) {
      return;
    }
    afterWatch.begin(now);
    Map<String, BilateralTask> urgent = new LinkedHashMap<>();
    for (BilateralTask task : BilateralTasks.of(desk, new PayableWaits(desk, payables.money()))) {
      if (task.deadline().filter(now.plus(WARNING_TIME)::isAfter).isPresent()) {
        urgent.put(task.code() + ' ' + task.subject() + ' ' + task.deadline().get(), task);
      }
    }
    alarmed.retainAll(urgent.keySet());
    urgent.keySet().removeAll(alarmed);
    urgent.entrySet().stream()
        .limit(ALARMS_AT_ONCE_MAX)
        .forEach(
            one -> {
              alarmed.add(one.getKey());
              BilateralTask task = one.getValue();
              orders.alarm(
                  task.code().equals(DeskError.RECEIPT_OVERDUE.code())
                      ? task.code()
                      : DeskError.CUT_OFF_NEAR.code(),
                  task.text() + " (cut-off " + task.deadline().orElseThrow() + ')');
            });
  }

  @Override
  public void booked(BilateralEvent event) {
    FixingName fixing =
        event instanceof ReceiptEvent.Applied applied
            ? applied.fixing()
            : ((FixingEvent) event).fixing();
    log.log(
        event.text(),
        log.event(event instanceof FixingEvent ? "fixing" : "receipt")
            .put("fixing", fixing.toString()));
  }

  @Override
  public void written(Path file) {
    log.log(
        "messages for a counterparty: " + file, log.event("messages").put("file", file.toString()));
  }

  @Override
  public void ordered(PayOut payOut, Path file) {
    orders.ordered(payOut, file);
  }

  @Override
  public void awaitsApproval(PayOut payOut) {
    orders.awaitsApproval(payOut);
  }

  @Override
  public void awaitsApproval(RunEvent.Approved run) {
    log.log(
        "payment run %s of %s waits for a second person: ./tallystick approval list control"
            .formatted(run.name(), run.total().text()),
        log.event("payment_run")
            .put("run", run.name())
            .put("orders", run.orders())
            .put("outcome", "waiting"));
  }

  /** A payable that waits is a task, and raises its alarm before the cut-off. */
  @Override
  public void refused(PayOut payOut, TallystickException reason) {
    if (Wait.isCode(reason.code())) {
      log.log(
          "pay-out " + payOut.key() + " waits: " + reason.getMessage(),
          log.event("pay_out")
              .put("reference", payOut.reference())
              .put("outcome", "waiting")
              .put("reason", reason.code()));
    } else {
      orders.refused(payOut, reason);
    }
  }

  @Override
  public void notWritten(PayOut payOut, String cause) {
    orders.notWritten(payOut, cause);
  }
}
