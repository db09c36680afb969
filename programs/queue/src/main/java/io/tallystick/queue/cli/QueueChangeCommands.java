package io.tallystick.queue.cli;

import io.tallystick.program.cli.LedgerCommand;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.queue.settle.QueueDesk;
import io.tallystick.queue.settle.payment.Entry;
import io.tallystick.queue.settle.payment.PaymentName;
import io.tallystick.queue.settle.payment.Step;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code queue update}, {@code hold}, {@code release} and {@code cancel}. */
final class QueueChangeCommands {
  private QueueChangeCommands() {}

  private abstract static class Change extends LedgerCommand {
    @Parameters(
        arity = "1..*",
        paramLabel = "PAYER/R",
        description = "The payments, by payer and reference.")
    List<String> payments;

    abstract Step step();

    @Override
    protected final int run(Ledger ledger) {
      Step step = step();
      List<PaymentName> names =
          PaymentTexts.typed(spec, () -> payments.stream().map(PaymentName::parse).toList());
      QueueDesk desk = new QueueDesk(ledger, context.clock());
      List<Entry> changed = new ArrayList<>();
      for (PaymentName name : names) {
        Entry entry = desk.change(name, step, who());
        print(EntryView.line(entry));
        changed.add(entry);
      }
      printJson(EntryView.of(changed));
      return DONE;
    }
  }

  @Command(
      description = "Change the priority of payments. They keep their time of entry.",
      footer = {"", "Example:", "  ./${COMMAND-FULL-NAME} A/17 --priority urgent"})
  static final class SetPriority extends Change {
    @Option(
        names = "--priority",
        required = true,
        paramLabel = "P",
        description = "urgent, high or normal.")
    String priority;

    @Override
    Step step() {
      return PaymentTexts.typed(spec, () -> Step.to(PaymentTexts.priority(priority)));
    }
  }

  @Command(
      description = "Hold payments until they are released.",
      footer = {"", "Example:", "  ./${COMMAND-FULL-NAME} A/17"})
  static final class Hold extends Change {
    @Override
    Step step() {
      return Step.HOLD;
    }
  }

  @Command(
      description = "Release held payments for settlement.",
      footer = {"", "Example:", "  ./${COMMAND-FULL-NAME} A/17"})
  static final class Release extends Change {
    @Override
    Step step() {
      return Step.RELEASE;
    }
  }

  @Command(
      description = "Cancel payments that have not settled. This cannot be undone.",
      footer = {"", "Example:", "  ./${COMMAND-FULL-NAME} A/17"})
  static final class Cancel extends Change {
    @Override
    Step step() {
      return Step.CANCEL;
    }
  }
}
