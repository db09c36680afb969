package io.tallystick.nostro.console;

import io.tallystick.nostro.order.OrderState;
import io.tallystick.nostro.order.PaymentOrder;
import io.tallystick.nostro.orderbook.OrderBook.Placed;
import io.tallystick.nostro.orderbook.OrderLine;
import io.tallystick.nostro.table.Nostro;
import io.tallystick.program.console.Cell;
import io.tallystick.program.console.Task;
import io.tallystick.program.console.Tone;
import io.tallystick.program.console.action.Action;
import io.tallystick.program.file.Announcements;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Ends payment orders that the bank's messages leave open. */
record OrderSteps(NostroAccounts accounts) {
  private static final int TASKS_MAX = 10;

  /** The tasks of the oldest orders that the bank has not answered, or that were not approved. */
  List<Task> tasks(List<OrderLine> newestFirst) {
    List<Task> tasks = new ArrayList<>();
    for (int at = newestFirst.size() - 1; at >= 0 && tasks.size() < TASKS_MAX; at--) {
      OrderLine line = newestFirst.get(at);
      PaymentOrder order = line.order();
      if (line.state().equals(OrderLine.NOT_APPROVED)) {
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

  /** The tasks of orders that the bank lacks: their file is not written, or was not approved. */
  List<Task> unsent() {
    Stream<Task> unwritten =
        new Announcements(accounts.orderFolder())
            .payOuts().stream()
                .flatMap(payOut -> accounts.placed(payOut).stream())
                .filter(placed -> placed.progress().mayBeUnsent())
                .map(Placed::order)
                .map(one -> BankTasks.withoutOrder(one.reference(), amount(one), payee(one)));
    Stream<Task> notApproved =
        accounts.unpaid().stream()
            .filter(line -> line.state().equals(OrderLine.NOT_APPROVED))
            .map(line -> notApproved(line.order()));
    return Stream.concat(unwritten, notApproved).limit(TASKS_MAX).toList();
  }

  /** A return is requested again from its open item. */
  private Task notApproved(PaymentOrder order) {
    Task task =
        new Task(
            Tone.WARN,
            "The order " + name(order) + " was not approved",
            "It was declined, or has expired. No money has moved, and the server does not request it again.");
    if (!order.isToPayer()) {
      task.step("If it is to be paid after all", requestAgain(order));
    }
    return task.step("If it is not to be paid", withdraw(order));
  }

  private Action requestAgain(PaymentOrder order) {
    String effect = "Asks the approvers again for the order " + name(order) + '.';
    return new Action("Request again", effect, List.of(accounts.program(), "member", "pay-out"))
        .then(List.of(order.payee().member(), order.payee().currency()))
        .then(List.of(amount(order).number().toPlainString()))
        .then(List.of("--reference=" + order.reference(), "--again"))
        .then(options(order.nostro().use()))
        .concerns(order.payOut())
        .previewed();
  }

  /**
   * If no approval is required any more, the command writes the order, into the server's folder.
   */
  private List<String> options(Nostro.Use use) {
    String out = "--out=" + accounts.orderFolder().toAbsolutePath().normalize();
    return switch (use) {
      case SETTLEMENT -> List.of(out);
      case COLLATERAL -> List.of("--collateral", out);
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
    return order.reference() + " of " + amount(order).phrase() + " to " + payee(order);
  }

  static Cell amount(PaymentOrder order) {
    return Cell.money(order.amount(), order.payee().currency(), order.scale());
  }

  private static String payee(PaymentOrder order) {
    return order.isToPayer() ? "its payer" : order.payee().member();
  }

  private Action reject(PaymentOrder order) {
    String effect =
        "Ends the order %s as rejected, and refunds it. If the bank pays it after all, the money has left twice.";
    return decision("Reject and refund", effect, "reject", order);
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
