package io.tallystick.queue.cli;

import io.tallystick.options.ZoneOption;
import io.tallystick.program.approval.ImportApprovals;
import io.tallystick.program.cli.LedgerCommand;
import io.tallystick.program.cli.RequestOptions;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.queue.settle.payment.Entry;
import io.tallystick.queue.settle.payment.Payment;
import io.tallystick.queue.settle.payment.Payment.Times;
import io.tallystick.queue.settle.payment.PaymentName;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code queue submit}. */
@Command(
    description = {
      "Queue a payment. It settles immediately if it can.",
      "It can if the payer has the funds and no earlier payment blocks it, or if it offsets"
          + " payments from the payee. Submitting it again has no effect."
    },
    footer = {"", "Example:", "  ./tallystick queue submit A B EUR 12.50 --reference 17"})
final class QueueSubmitCommand extends LedgerCommand {
  @Parameters(index = "0", paramLabel = "PAYER", description = "The bank that pays.")
  String payer;

  @Parameters(index = "1", paramLabel = "PAYEE", description = "The bank that is paid.")
  String payee;

  @Parameters(index = "2", paramLabel = "CURRENCY", description = "Such as EUR.")
  String currency;

  @Parameters(index = "3", paramLabel = "AMOUNT", description = "Such as 12.50.")
  String amount;

  @Option(
      names = "--reference",
      required = true,
      paramLabel = "R",
      description = "The payer's reference, up to 35 characters. PAYER/R names the payment.")
  String reference;

  @Option(
      names = "--priority",
      defaultValue = "normal",
      paramLabel = "P",
      description = "urgent, high or normal (default: ${DEFAULT-VALUE}).")
  String priority;

  @Option(
      names = "--not-before",
      defaultValue = "",
      paramLabel = "TIME",
      description = "Earliest settlement, such as 2027-01-04T09:00:00Z.")
  String notBefore;

  @Option(
      names = "--not-after",
      defaultValue = "",
      paramLabel = "TIME",
      description = "Latest settlement; the payment expires afterwards.")
  String notAfter;

  @Mixin final ZoneOption zone = new ZoneOption();

  @Mixin final RequestOptions waiting = new RequestOptions();

  @Override
  protected int run(Ledger ledger) {
    String code = currency(currency);
    long minorUnits = amount(amount, code);
    Times times =
        new Times(
            notBefore.isEmpty() ? Instant.EPOCH : zone.start("--not-before", notBefore),
            notAfter.isEmpty() ? Instant.MAX : zone.moment("--not-after", notAfter));
    Payment payment =
        PaymentTexts.typed(
            spec,
            () ->
                new Payment(
                    new PaymentName(payer.toUpperCase(Locale.ROOT), reference),
                    payee.toUpperCase(Locale.ROOT),
                    minorUnits,
                    code,
                    PaymentTexts.priority(priority),
                    times));
    Optional<Entry> entered =
        new QueueSteps(ledger, context.clock()).submit(payment, new ImportApprovals(ledger));
    if (entered.isEmpty()) {
      return changeWaits("the payment");
    }
    Entry entry = entered.get();
    printJson(EntryView.of(List.of(entry)).single());
    print(EntryView.line(entry));
    return DONE;
  }
}
