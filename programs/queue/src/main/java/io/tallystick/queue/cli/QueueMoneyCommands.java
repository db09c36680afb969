package io.tallystick.queue.cli;

import io.tallystick.program.cli.PaymentCommand;
import io.tallystick.program.cli.PaymentReport;
import io.tallystick.program.cli.RequestOptions;
import io.tallystick.program.currency.Money;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.PaymentOutcome;
import io.tallystick.queue.settle.QueueFunding;
import io.tallystick.queue.settle.payment.PaymentName;
import java.io.IOException;
import java.util.Locale;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code queue pay-in} and {@code queue pay-out}. */
final class QueueMoneyCommands {
  private QueueMoneyCommands() {}

  private abstract static class Move extends PaymentCommand {
    @Parameters(index = "0", paramLabel = "BANK", description = "The bank's short name.")
    String bank;

    @Mixin final RequestOptions waiting = new RequestOptions();

    abstract PaymentOutcome move(Ledger ledger, QueueFunding.Money money) throws IOException;

    @Override
    protected final int run(Ledger ledger) throws IOException {
      String code = currency(currency);
      long minorUnits = amount(amount, code);
      PaymentName name =
          PaymentTexts.typed(spec, () -> new PaymentName(bank.toUpperCase(Locale.ROOT), reference));
      PaymentOutcome outcome = move(ledger, new QueueFunding.Money(name, code, minorUnits));
      print(PaymentReport.of(outcome), Money.named(minorUnits, code));
      return waiting.exitCode(outcome.isWaiting());
    }
  }

  @Command(
      description =
          "Record a funding payment into the queue. The policy of control says who approves it.",
      footer = {"", "Example:", "  ./${COMMAND-FULL-NAME} A EUR 700 --reference in-1"})
  static final class PayIn extends Move {
    @Override
    PaymentOutcome move(Ledger ledger, QueueFunding.Money money) {
      return new QueueFunding(ledger).payIn(money, who());
    }
  }

  @Command(
      description =
          "Pay out a bank's balance in the queue. If control has approvers, serve books it after their approval.",
      footer = {"", "Example:", "  ./${COMMAND-FULL-NAME} A EUR 50 --reference out-1"})
  static final class PayOut extends Move {
    @Mixin final QueueFolder place = new QueueFolder();

    @Option(
        names = "--further",
        description =
            "It is a further payment, besides an equal pay-out that is recent or under way.")
    boolean isFurther;

    @Override
    PaymentOutcome move(Ledger ledger, QueueFunding.Money money) throws IOException {
      return new QueuePayOuts(ledger, place.folder).request(money, who(), isFurther);
    }
  }
}
