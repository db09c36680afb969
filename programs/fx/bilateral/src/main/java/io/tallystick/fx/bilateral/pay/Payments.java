package io.tallystick.fx.bilateral.pay;

import io.tallystick.base.Lazy;
import io.tallystick.fx.bilateral.book.RunBook;
import io.tallystick.fx.bilateral.desk.BilateralDesk;
import io.tallystick.fx.bilateral.desk.OrderApprovals;
import io.tallystick.fx.bilateral.desk.OrderApprovals.Stage;
import io.tallystick.fx.bilateral.desk.OrderSteps.Payable;
import io.tallystick.fx.bilateral.desk.Outlook;
import io.tallystick.fx.bilateral.event.RunEvent;
import io.tallystick.fx.bilateral.rules.PaymentProjection.Outcome;
import io.tallystick.fx.bilateral.rules.PaymentRules;
import io.tallystick.fx.bilateral.rules.Wait;
import io.tallystick.nostro.order.PayOut;
import io.tallystick.nostro.order.PaymentOrder;
import io.tallystick.nostro.payout.PayOutLog;
import io.tallystick.nostro.payout.PayOutRunner;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/** Requests, books and writes the orders of a bank's own desk. Confined to the desk's thread. */
public final class Payments {
  private final PayableOrders payables;
  private final PayOutRunner runner;
  private final PayOutLog log;
  private final Consumer<RunEvent.Approved> runLog;

  /** The reason that was last logged for each order that waits. */
  private final Map<PayOut, Wait.Reason> logged = new HashMap<>();

  private Set<RunEvent.Approved> loggedRuns = Set.of();

  /**
   * @param bank the folder of the settlement banks' files
   * @param runLog receives each payment run that waits for approval, once
   * @param who the server's name in notes
   */
  public Payments(
      PayableOrders payables,
      Path bank,
      PayOutLog log,
      Consumer<RunEvent.Approved> runLog,
      String who) {
    BilateralDesk desk = payables.desk();
    this.payables = payables;
    this.log = log;
    this.runLog = runLog;
    this.runner = new PayOutRunner(desk.ledger(), payables.bank(), bank, desk.clock(), log, who);
  }

  public void run() throws IOException {
    for (PayOut outdated : payables.outdated()) {
      runner.withdraw(outdated, payables);
    }
    runner.finish(PaymentOrder::isToPayer);
    List<PayOut> due = payables.due();
    logged.keySet().retainAll(Set.copyOf(due));
    runner.screen(due, payables);
    try {
      payables.runs().requestDue(due);
    } finally {
      // A request that fails must not delay the orders that are approved.
      payables.bank().bookInOrderOfDates(() -> runner.order(bookable(), payables));
    }
  }

  /**
   * Thousands may wait for cash or a limit, so they are left out without a request to the ledger.
   */
  private List<PayOut> bookable() {
    List<Payable> approved = approved();
    PaymentRules rules = payables.desk().paymentRules();
    Lazy<Outlook> outlook = new Lazy<>(() -> new Outlook(payables.desk(), payables.money()));
    List<PayOut> bookable = new ArrayList<>();
    for (Payable payable : approved) {
      Optional<Wait> early = rules.untilLeaving(payable.fixing(), payable.leg().currency());
      Optional<Outcome> outcome =
          early.isEmpty()
              ? Optional.of(payable).filter(outlook.get()::has).map(outlook.get()::of)
              : Optional.empty();
      if (outcome.filter(Outcome::leavesNow).isPresent()) {
        bookable.add(payable.payOut());
      } else {
        early
            .or(() -> outcome.flatMap(one -> one.risk().or(one::cash)))
            .filter(wait -> isNew(payable, wait.reason()))
            .ifPresent(wait -> log.refused(payable.payOut(), wait.refusal()));
      }
    }
    return bookable;
  }

  private List<Payable> approved() {
    OrderApprovals approvals = new OrderApprovals(payables.desk(), payables.money());
    List<Payable> approved = new ArrayList<>();
    Set<RunEvent.Approved> waitingRuns = new LinkedHashSet<>();
    for (Payable payable : payables.runs().unheld()) {
      Stage stage = approvals.of(payable);
      if (stage == Stage.APPROVED) {
        approved.add(payable);
      } else if (stage == Stage.WITHDRAWN) {
        payables.end(payable.payOut());
      } else if (stage == Stage.WAITING) {
        Optional<RunBook.Run> run =
            approvals.waitingRun(payable.leg().currency(), payable.fixing().valueDate());
        if (run.isPresent()) {
          waitingRuns.add(run.get().terms());
        } else if (isNew(payable, Wait.Reason.AWAITING_APPROVAL)) {
          log.awaitsApproval(payable.payOut());
        }
      }
    }
    waitingRuns.stream().filter(run -> !loggedRuns.contains(run)).forEach(runLog);
    loggedRuns = waitingRuns;
    approvals.record(approved);
    return approved;
  }

  private boolean isNew(Payable payable, Wait.Reason reason) {
    return logged.put(payable.payOut(), reason) != reason;
  }
}
