package io.tallystick.nostro.cli;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.tallystick.base.TerminalText;
import io.tallystick.nostro.desk.BankProgram;
import io.tallystick.nostro.ledger.MemberMoney;
import io.tallystick.nostro.ledger.OrderBook;
import io.tallystick.nostro.ledger.OrderBook.Placed;
import io.tallystick.nostro.ledger.OrderRequests;
import io.tallystick.nostro.ledger.OrderRequests.Stage;
import io.tallystick.nostro.ledger.OrderRequests.Unpaid;
import io.tallystick.nostro.order.OrderName;
import io.tallystick.nostro.order.OrderProgress;
import io.tallystick.nostro.order.OrderState;
import io.tallystick.nostro.order.PaymentOrder;
import io.tallystick.nostro.table.Nostro;
import io.tallystick.options.TextTable;
import io.tallystick.program.cli.LedgerCommand;
import io.tallystick.program.cli.ProgramContext;
import io.tallystick.program.ledger.Ledger;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import picocli.CommandLine.Command;

/** {@code bank orders}. */
@Command(
    name = "orders",
    description = "List payment orders, those first that are unpaid, unanswered or in doubt.")
final class OrdersCommand extends LedgerCommand {
  private final BankProgram program;

  /**
   * One order.
   *
   * @param timeNs when its money moved; until then, when it was requested
   * @param isOpen whether a person or the bank has yet to act
   */
  private record Line(
      PaymentOrder order,
      OrderName name,
      String state,
      long timeNs,
      boolean isOpen,
      long refunded,
      String remark) {
    /** Charges that the banks deducted from a returned payment. */
    long charges() {
      return refunded == 0 ? 0 : order.amount() - refunded;
    }

    String time() {
      return Instant.ofEpochSecond(0, timeNs).truncatedTo(ChronoUnit.SECONDS).toString();
    }
  }

  OrdersCommand(ProgramContext context, BankProgram program) {
    super(context);
    this.program = program;
  }

  @Override
  protected int run(Ledger ledger) {
    MemberMoney money = program.money(ledger);
    OrderBook book = new OrderBook(ledger, money);
    List<Line> lines = new ArrayList<>();
    new OrderRequests(ledger, money, book).unpaid().forEach(order -> lines.add(line(order)));
    for (Nostro nostro : program.tables(ledger).nostros()) {
      book.placed(nostro, 0, Long.MAX_VALUE).forEach(order -> lines.add(line(order)));
    }
    lines.sort(Comparator.comparing((Line line) -> !line.isOpen()).thenComparing(Line::timeNs));
    if (connection.isJson()) {
      print(json(lines));
    } else {
      table(lines).print(context.out());
    }
    return DONE;
  }

  private static Line line(Unpaid unpaid) {
    String remark = "";
    if (unpaid.stage() == Stage.APPROVED) {
      remark = unpaid.isDue() ? "not paid yet" : "not paid in seven days: repeat the command";
    }
    return new Line(
        unpaid.order(),
        unpaid.name(),
        unpaid.stage().text(),
        unpaid.requestedNs(),
        unpaid.stage() != Stage.WITHDRAWN,
        0,
        remark);
  }

  private static Line line(Placed placed) {
    OrderProgress progress = placed.progress();
    return new Line(
        placed.order(),
        placed.name(),
        progress.state().text(),
        placed.orderedNs(),
        progress.state() == OrderState.ORDERED || progress.isInDoubt(),
        progress.refunded(),
        remark(placed.order(), progress));
  }

  private static String remark(PaymentOrder order, OrderProgress progress) {
    List<String> remarks = new ArrayList<>();
    if (progress.isInDoubt()) {
      remarks.add("rejected, but possibly paid: wait for the debit, or use bank reject");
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

  private static String amount(PaymentOrder order, long minorUnits) {
    return String.format(
        Locale.ROOT, "%,." + order.scale() + "f", BigDecimal.valueOf(minorUnits, order.scale()));
  }

  private static TextTable table(List<Line> lines) {
    TextTable table =
        new TextTable("pay-out", "amount", "currency", "state", "ordered", "name", "remark");
    for (Line line : lines) {
      PaymentOrder order = line.order();
      table.row(
          TerminalText.of(order.payOut()),
          amount(order, order.amount()),
          order.payee().currency(),
          line.state(),
          line.time(),
          line.name().instruction(),
          line.remark());
    }
    return table;
  }

  private static ArrayNode json(List<Line> lines) {
    ArrayNode all = JsonNodeFactory.instance.arrayNode();
    for (Line line : lines) {
      PaymentOrder order = line.order();
      all.addObject()
          .put("pay_out", order.payOut())
          .put("reference", order.reference())
          .put("amount", Long.toString(order.amount()))
          .put("currency", order.payee().currency())
          .put("state", line.state())
          .put("ordered", line.time())
          .put("instruction", line.name().instruction())
          .put("uetr", line.name().uetr())
          .put("refunded", Long.toString(line.refunded()))
          .put("charges", Long.toString(line.charges()))
          .put("remark", line.remark());
    }
    return all;
  }
}
