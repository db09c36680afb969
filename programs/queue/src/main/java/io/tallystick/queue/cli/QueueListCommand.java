package io.tallystick.queue.cli;

import io.tallystick.program.cli.LedgerCommand;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.queue.settle.QueueDesk;
import io.tallystick.queue.settle.QueueGate;
import io.tallystick.queue.settle.payment.Entry;
import io.tallystick.queue.settle.payment.PaymentName;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;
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

  @Override
  protected int run(Ledger ledger) {
    QueueDesk desk = new QueueDesk(ledger, context.clock());
    Predicate<String> isShown = currency == null ? any -> true : currency(currency)::equals;
    List<Entry> named =
        payments.isEmpty()
            ? desk.open()
            : PaymentTexts.typed(spec, () -> payments.stream().map(PaymentName::parse).toList())
                .stream()
                .map(desk::payment)
                .toList();
    List<Entry> entries =
        named.stream()
            .filter(entry -> isShown.test(entry.payment().currency()))
            .filter(entry -> bank == null || isOf(entry, bank.toUpperCase(Locale.ROOT)))
            .toList();
    print(EntryView.of(entries), "no payment waits");
    if (!isJson() && !entries.isEmpty()) {
      new QueueGate(ledger)
          .stopped()
          .forEach(
              (payer, reason) -> {
                if (entries.stream().anyMatch(entry -> isOpenOf(entry, payer))) {
                  print(payer + ' ' + reason.text() + ", so its payments wait");
                }
              });
    }
    return DONE;
  }

  private static boolean isOpenOf(Entry entry, String payer) {
    return !entry.state().isLast() && entry.payment().name().payer().equals(payer);
  }

  private static boolean isOf(Entry entry, String name) {
    return entry.payment().name().payer().equals(name) || entry.payment().payee().equals(name);
  }
}
