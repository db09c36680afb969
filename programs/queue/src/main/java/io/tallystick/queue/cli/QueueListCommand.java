package io.tallystick.queue.cli;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.tallystick.program.cli.LedgerCommand;
import io.tallystick.program.cli.ProgramContext;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.queue.settle.QueueDesk;
import io.tallystick.queue.settle.QueueGate;
import io.tallystick.queue.settle.payment.Entry;
import io.tallystick.queue.settle.payment.PaymentName;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code queue list}. */
@Command(
    description = "List waiting and held payments in settlement order.",
    footer = {"", "Example:", "  ./${COMMAND-FULL-NAME} --bank A --currency EUR"})
final class QueueListCommand extends LedgerCommand {
  @Parameters(
      arity = "0..*",
      paramLabel = "PAYER/R",
      description = "Only these payments, whatever their state.")
  List<String> payments = List.of();

  @Option(names = "--currency", paramLabel = "C", description = "Only payments in this currency.")
  String currency;

  @Option(names = "--bank", paramLabel = "B", description = "Only payments from or to this bank.")
  String bank;

  QueueListCommand(ProgramContext context) {
    super(context);
  }

  @Override
  protected int run(Ledger ledger) {
    QueueDesk desk = new QueueDesk(ledger, context.clock());
    String code = currency == null ? null : currency(currency);
    List<Entry> entries =
        payments.isEmpty()
            ? desk.open()
            : PaymentTexts.typed(spec, () -> payments.stream().map(PaymentName::parse).toList())
                .stream()
                .map(desk::payment)
                .toList();
    entries =
        entries.stream()
            .filter(entry -> code == null || entry.payment().currency().equals(code))
            .filter(entry -> bank == null || isOf(entry, bank.toUpperCase(Locale.ROOT)))
            .toList();
    if (connection.isJson()) {
      ArrayNode answer = JsonNodeFactory.instance.arrayNode();
      entries.forEach(entry -> answer.add(EntryView.json(entry)));
      print(answer);
    } else if (entries.isEmpty()) {
      print("no payment waits");
    } else {
      EntryView.table(entries).print(context.out());
      Set<String> payers =
          entries.stream()
              .filter(entry -> !entry.state().isLast())
              .map(entry -> entry.payment().name().payer())
              .collect(Collectors.toSet());
      new QueueGate(ledger)
          .stopped()
          .forEach(
              (payer, reason) -> {
                if (payers.contains(payer)) {
                  print(payer + ' ' + reason.text() + ", so its payments wait");
                }
              });
    }
    return DONE;
  }

  private static boolean isOf(Entry entry, String name) {
    return entry.payment().name().payer().equals(name) || entry.payment().payee().equals(name);
  }
}
