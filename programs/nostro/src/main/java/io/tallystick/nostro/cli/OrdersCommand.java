package io.tallystick.nostro.cli;

import io.tallystick.nostro.money.MemberMoney;
import io.tallystick.nostro.order.Recall;
import io.tallystick.nostro.orderbook.OrderBook;
import io.tallystick.nostro.orderbook.OrderLine;
import io.tallystick.program.cli.Listing;
import io.tallystick.program.ledger.Ledger;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;

/** {@code bank order list}. */
@Command(
    description = "List payment orders, those first that are unpaid, unanswered or in doubt.",
    footer = {"", "Example:", "  ./${COMMAND-FULL-NAME}"})
final class OrdersCommand extends BankCommand {
  @Override
  protected int run(Ledger ledger) {
    MemberMoney money = program.money(ledger);
    List<OrderLine> lines =
        OrderLine.all(money, OrderBook.whole(money), program.tables(ledger).nostros());
    print(
        Listing.of(lines, (line, amount) -> OrderLine.amount(line.order(), amount))
            .text("pay-out", line -> line.order().payOut())
            .field("pay_out", line -> line.order().payOut())
            .field("reference", line -> line.order().reference())
            .amount("amount", line -> line.order().amount())
            .column("currency", line -> line.order().payee().currency())
            .column("state", OrderLine::state)
            .column("ordered", OrderLine::time)
            .text("name", line -> line.name().instruction())
            .field("instruction", line -> line.name().instruction())
            .field("uetr", line -> line.name().uetr())
            .amountField("refunded", OrderLine::refunded)
            .amountField("charges", OrderLine::charges)
            .text("recall", OrdersCommand::recall)
            .field("recall", line -> stated(line.recall().text()))
            .field("recall_reason", line -> stated(line.recall().reason()))
            .column("remark", OrderLine::remark));
    return DONE;
  }

  private static String recall(OrderLine line) {
    Recall recall = line.recall();
    return recall.text() + stated(recall.reason()).map(reason -> " (" + reason + ')').orElse("");
  }

  private static Optional<String> stated(String text) {
    return Optional.of(text).filter(any -> !text.isEmpty());
  }
}
