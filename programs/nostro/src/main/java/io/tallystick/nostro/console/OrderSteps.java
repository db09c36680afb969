package io.tallystick.nostro.console;

import io.tallystick.nostro.order.OrderState;
import io.tallystick.nostro.order.PayOut;
import io.tallystick.nostro.order.PaymentOrder;
import io.tallystick.nostro.orderbook.OrderBook.Placed;
import io.tallystick.nostro.orderbook.OrderLine;
import io.tallystick.nostro.orderbook.OrderRequests.Stage;
import io.tallystick.nostro.orderbook.OrderRequests.Unpaid;
import io.tallystick.nostro.payout.UnwrittenFiles;
import io.tallystick.nostro.table.Nostro;
import io.tallystick.program.console.Cell;
import io.tallystick.program.console.Task;
import io.tallystick.program.console.Tone;
import io.tallystick.program.console.action.Action;
import io.tallystick.program.event.BookingMissed;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Ends payment orders that the bank's messages leave open. */
final class OrderSteps {
  private static final int TASKS_MAX = 10;

  private final NostroAccounts accounts;

  OrderSteps(NostroAccounts accounts) {
    this.accounts = accounts;
  }

  /** The tasks of the oldest orders that the bank has not answered, or that were not approved. */
  List<Task> tasks(List<OrderLine> newestFirst) {
    List<Task> tasks = new ArrayList<>();
    for (int at = newestFirst.size() - 1; at >= 0 && tasks.size() < TASKS_MAX; at--) {
      OrderLine line = newestFirst.get(at);
      PaymentOrder order = line.order();
      if (line.state().equals(Stage.NOT_APPROVED.text())) {
        tasks.add(notApproved(order));
      } else if (line.state().equals(OrderState.ORDERED.text()) && line.remark().isEmpty()) {
        tasks.add(
            new Task(
                    Tone.INFO,
                    "The order " + name(order) + " has no answer",
                    "It ends with the bank's status report or debit.")
                .or("If the bank confirms that it will not pay", reject(order)));
      }
    }
    return tasks;
  }

  /** The tasks of pay-outs that the bank lacks, other than those that wait for approval. */
  List<Task> unsent() {
    List<Task> tasks = new ArrayList<>();
    accounts.missedBooking().ifPresent(missed -> tasks.add(stopped(missed)));
    accounts.unwritten().all().forEach(one -> tasks.add(unwritten(one)));
    for (Unpaid one : accounts.unpaid()) {
      if (accounts.terms().explainsUnbookedOrders() && !one.order().isToPayer()) {
        continue;
      }
      if (one.stage() == Stage.NOT_APPROVED) {
        tasks.add(notApproved(one.order()));
      } else if (one.stage() == Stage.APPROVED) {
        tasks.add(notBooked(one));
      }
    }
    return tasks.stream().limit(TASKS_MAX).toList();
  }

  private static Task stopped(BookingMissed missed) {
    return new Task(
        Tone.BAD,
        "Pay-outs have stopped",
        missed.text()
            + " Its node runs on an old copy of the data folder. Put the current folder back, or recover the ledger with ./tallystick recover.");
  }

  private Task unwritten(UnwrittenFiles.Unwritten one) {
    PayOut payOut = one.payOut();
    Cell amount = accounts.money(payOut.amount(), payOut.currency());
    String title =
        "The pay-out %s of %s to %s lacks its order"
            .formatted(payOut.reference(), amount.phrase(), payee(payOut.member()));
    if (!accounts.unwritten().leavesFileToOperator(one)) {
      return new Task(
          Tone.WARN,
          title,
          "The money is booked, and the server writes the order after a minute. If this task stays, the server's log has the cause. Do not pay again.");
    }
    return new Task(
            Tone.WARN,
            title,
            "It was booked before a recovery, so its advice may have been written. Instruct the bank only if the advice's TxId is new to you.")
        .step(
            "To get the advice",
            new Action(
                    "Write the advice",
                    "Writes the advice again. No money moves.",
                    repeat(payOut, amount))
                .then(options(accounts.use(payOut)))
                .concerns(payOut.key()));
  }

  private Task notBooked(Unpaid approved) {
    String cause =
        approved.isDue()
            ? new CashTasks(accounts)
                .whyUnpaid(approved.order())
                .orElse(
                    "The server books it as soon as the member may be paid, has the funds, and does not need them for its next settlement. If this task stays, the server's log has the cause.")
            : "The server has tried it for seven days. To pay it, repeat its command.";
    return new Task(
            Tone.INFO, "The order " + name(approved.order()) + " is approved, but not paid", cause)
        .or("If it is not to be paid", withdraw(approved.order()));
  }

  private List<String> repeat(PayOut payOut, Cell amount) {
    return accounts.terms().payingCommand(payOut, amount.number());
  }

  /** A return is requested again from its open item. */
  private Task notApproved(PaymentOrder order) {
    Task task =
        new Task(
            Tone.WARN,
            "The order " + name(order) + " was not approved",
            "It was declined, or has expired. No money has moved, and the server does not request it again."
                + (order.isToPayer() ? "" : accounts.terms().afterDecline(order)));
    if (!order.isToPayer()) {
      task.step("If it is to be paid after all", requestAgain(order));
    }
    return task.step("If it is not to be paid", withdraw(order));
  }

  private Action requestAgain(PaymentOrder order) {

    String effect = "Asks the approvers again for the order " + name(order) + '.';
    Action again = new Action("Request again", effect, repeat(PayOut.of(order), amount(order)));
    if (accounts.terms() instanceof PrefundedTerms) {
      again.asks(PrefundedTerms.FURTHER);
    }
    return again
        .then(List.of("--again"))
        .then(options(order.nostro().use()))
        .concerns(order.payOut())
        .previewed();
  }

  /** Makes the command write its file into the server's folder. */
  private List<String> options(Nostro.Use use) {
    List<String> folder = accounts.folderOption();
    return switch (use) {
      case SETTLEMENT -> folder;
      case COLLATERAL -> Stream.concat(Stream.of("--collateral"), folder.stream()).toList();
      case FX -> List.of();
    };
  }

  /** Adds the one decision that fits an order whose fate is in doubt. */
  Task inDoubt(Task task, Placed placed) {
    return placed.progress().isDebited()
        ? task.step("If the bank confirms that it has paid", confirm(placed.order()))
        : task.step("If the bank confirms that it will not pay", reject(placed.order()));
  }

  private static String name(PaymentOrder order) {
    return order.reference()
        + " of "
        + amount(order).phrase()
        + " to "
        + payee(order.payee().member());
  }

  static Cell amount(PaymentOrder order) {
    return Cell.money(order.amount(), order.payee().currency(), order.scale());
  }

  private static String payee(String member) {
    return member.equals(PaymentOrder.PAYER) ? "its payer" : member;
  }

  private Action reject(PaymentOrder order) {
    String effect =
        "Ends the order %s as rejected, and refunds it. If the bank pays it after all, the money has left twice.";

    return decision("Reject and refund", effect, "reject", order).then(accounts.folderOption());
  }

  private Action confirm(PaymentOrder order) {
    String effect = "Ends the order %s as executed, and reverses its refund.";
    return decision("Confirm as paid", effect, "confirm", order);
  }

  private Action withdraw(PaymentOrder order) {
    String effect = "Withdraws the order %s. Its reference is used up.";
    return decision("Withdraw the order", effect, "withdraw", order);
  }

  /**
   * @param effect with {@code %s} for the order
   */
  private Action decision(String button, String effect, String verb, PaymentOrder order) {
    List<String> words = accounts.command("order", verb, order.payOut());
    return new Action(button, effect.formatted(name(order)), words)
        .concerns(order.payOut())
        .previewed()
        .drastic();
  }
}
