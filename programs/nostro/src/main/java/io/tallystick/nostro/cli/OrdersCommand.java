package io.tallystick.nostro.cli;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.tallystick.base.TerminalText;
import io.tallystick.nostro.desk.BankProgram;
import io.tallystick.nostro.money.MemberMoney;
import io.tallystick.nostro.order.PaymentOrder;
import io.tallystick.nostro.orderbook.OrderBook;
import io.tallystick.nostro.orderbook.OrderLine;
import io.tallystick.program.cli.LedgerCommand;
import io.tallystick.program.cli.ProgramContext;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.tables.TextTable;
import java.util.List;
import picocli.CommandLine.Command;

/** {@code bank order list}. */
@Command(
    description = "List payment orders, those first that are unpaid, unanswered or in doubt.",
    footer = {"", "Example:", "  ./${COMMAND-FULL-NAME}"})
final class OrdersCommand extends LedgerCommand {
  private final BankProgram program;

  OrdersCommand(ProgramContext context, BankProgram program) {
    super(context);
    this.program = program;
  }

  @Override
  protected int run(Ledger ledger) {
    MemberMoney money = program.money(ledger);
    List<OrderLine> lines =
        OrderLine.all(money, OrderBook.whole(money), program.tables(ledger).nostros());
    if (connection.isJson()) {
      print(json(lines));
    } else {
      table(lines).print(context.out());
    }
    return DONE;
  }

  private static TextTable table(List<OrderLine> lines) {
    TextTable table =
        new TextTable("pay-out", "amount", "currency", "state", "ordered", "name", "remark");
    for (OrderLine line : lines) {
      PaymentOrder order = line.order();
      table.row(
          TerminalText.of(order.payOut()),
          OrderLine.amount(order, order.amount()),
          order.payee().currency(),
          line.state(),
          line.time(),
          line.name().instruction(),
          line.remark());
    }
    return table;
  }

  private static ArrayNode json(List<OrderLine> lines) {
    ArrayNode all = JsonNodeFactory.instance.arrayNode();
    for (OrderLine line : lines) {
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
