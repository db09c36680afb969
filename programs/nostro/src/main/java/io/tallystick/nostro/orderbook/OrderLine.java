package io.tallystick.nostro.orderbook;

import io.tallystick.nostro.money.MemberMoney;
import io.tallystick.nostro.order.OrderName;
import io.tallystick.nostro.order.OrderProgress;
import io.tallystick.nostro.order.OrderState;
import io.tallystick.nostro.order.PaymentOrder;
import io.tallystick.nostro.order.Recall;
import io.tallystick.nostro.orderbook.OrderBook.Placed;
import io.tallystick.nostro.orderbook.OrderRequests.Stage;
import io.tallystick.nostro.orderbook.OrderRequests.Unpaid;
import io.tallystick.nostro.table.Nostro;
import io.tallystick.program.currency.Money;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * A payment order as lists show it.
 *
 * @param timeNs when its money moved; until then, when it was requested
 * @param isOpen whether a person or the bank has yet to act
 */
public record OrderLine(
    PaymentOrder order,
    OrderName name,
    String state,
    long timeNs,
    boolean isOpen,
    long refunded,
    String remark,
    Recall recall) {

  /** All orders of some accounts, oldest first, and the open ones before the others. */
  public static List<OrderLine> all(MemberMoney money, OrderBook book, List<Nostro> nostros) {
    List<OrderLine> lines = new ArrayList<>();
    new OrderRequests(money, book).standing().forEach(unpaid -> lines.add(line(unpaid)));
    Recalls recalls = Recalls.read(money, book);
    for (Nostro nostro : nostros) {
      book.placed(nostro, 0, Long.MAX_VALUE)
          .forEach(order -> lines.add(line(order, recalls.of(order))));
    }
    lines.sort(
        Comparator.comparing((OrderLine line) -> !line.isOpen()).thenComparing(OrderLine::timeNs));
    return lines;
  }

  /** Charges that the banks deducted from a returned payment. */
  public long charges() {
    return refunded == 0 ? 0 : order.amount() - refunded;
  }

  public String time() {
    return Instant.ofEpochSecond(0, timeNs).truncatedTo(ChronoUnit.SECONDS).toString();
  }

  private static OrderLine line(Unpaid unpaid) {
    String remark =
        unpaid.stage() == Stage.NOT_APPROVED
            ? "declined, expired or refused: repeat the pay-out with --again, or end it with bank order withdraw"
            : "";
    if (unpaid.stage() == Stage.APPROVED) {
      remark = unpaid.hasLapsed() ? "not paid in seven days: repeat the command" : "not paid yet";
    }
    String state = unpaid.stage().text();
    boolean isOpen = unpaid.stage() != Stage.WITHDRAWN;
    return new OrderLine(
        unpaid.order(), unpaid.name(), state, unpaid.requestedNs(), isOpen, 0, remark, Recall.NONE);
  }

  private static OrderLine line(Placed placed, Recall recall) {
    OrderProgress progress = placed.progress();
    return new OrderLine(
        placed.order(),
        placed.name(),
        progress.state().text(),
        placed.orderedNs(),
        progress.state() == OrderState.ORDERED
            || progress.isInDoubt()
            || recall.state() == Recall.State.OPEN
            || recall.state() == Recall.State.AWAITING_APPROVAL,
        progress.refunded(),
        remark(placed.order(), progress),
        recall);
  }

  private static String remark(PaymentOrder order, OrderProgress progress) {
    List<String> remarks = new ArrayList<>();
    if (progress.isInDoubt()) {
      remarks.add("rejected, but possibly paid: wait for the debit, or use bank order reject");
    }
    if (progress.refunded() > 0 && progress.refunded() < order.amount()) {
      remarks.add("less " + amount(order, order.amount() - progress.refunded()) + " of charges");
    }
    if (progress.awaitsCredit()) {
      remarks.add("refunded, but not yet credited by the bank");
    } else if (progress.state() == OrderState.RETURNED && progress.refunded() == 0) {
      remarks.add("in another currency: not refunded");
    }
    return String.join("; ", remarks);
  }

  public static String amount(PaymentOrder order, long minorUnits) {
    return Money.format(minorUnits, order.scale());
  }
}
