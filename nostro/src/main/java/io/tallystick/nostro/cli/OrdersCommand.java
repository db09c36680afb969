package io.tallystick.nostro.cli;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.tallystick.base.TerminalText;
import io.tallystick.nostro.desk.BankProgram;
import io.tallystick.nostro.ledger.OrderBook;
import io.tallystick.nostro.ledger.OrderBook.Placed;
import io.tallystick.nostro.order.OrderState;
import io.tallystick.nostro.table.Nostro;
import io.tallystick.program.cli.LedgerCommand;
import io.tallystick.program.cli.Money;
import io.tallystick.program.cli.ProgramContext;
import io.tallystick.program.cli.TextTable;
import io.tallystick.program.ledger.Ledger;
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
    description = "List payment orders, those first that the bank has not answered.")
final class OrdersCommand extends LedgerCommand {
  private final BankProgram program;

  OrdersCommand(ProgramContext context, BankProgram program) {
    super(context);
    this.program = program;
  }

  @Override
  protected int run(Ledger ledger) {
    OrderBook book = new OrderBook(ledger, program.money(ledger));
    List<Placed> orders = new ArrayList<>();
    for (Nostro nostro : program.tables(ledger).nostros()) {
      orders.addAll(book.placed(nostro, 0, Long.MAX_VALUE));
    }
    orders.sort(
        Comparator.comparing((Placed order) -> order.state() != OrderState.ORDERED)
            .thenComparing(Placed::orderedNs));
    ArrayNode all = JsonNodeFactory.instance.arrayNode();
    TextTable table = new TextTable("pay-out", "amount", "currency", "state", "ordered", "name");
    for (Placed order : orders) {
      String currency = order.order().payee().currency();
      String state = order.state().name().toLowerCase(Locale.ROOT);
      String time =
          Instant.ofEpochSecond(0, order.orderedNs()).truncatedTo(ChronoUnit.SECONDS).toString();
      table.row(
          TerminalText.of(order.payOut()),
          Money.format(order.order().amount(), currency),
          currency,
          state,
          time,
          order.name().instruction());
      all.addObject()
          .put("pay_out", order.payOut())
          .put("amount", Long.toString(order.order().amount()))
          .put("currency", currency)
          .put("state", state)
          .put("ordered", time)
          .put("instruction", order.name().instruction())
          .put("uetr", order.name().uetr());
    }
    if (connection.isJson()) {
      print(all);
    } else {
      table.print(context.out());
    }
    return DONE;
  }
}
