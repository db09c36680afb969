package io.tallystick.queue.cli;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.tallystick.program.cli.LedgerCommand;
import io.tallystick.program.cli.ProgramContext;
import io.tallystick.program.cli.RequestOptions;
import io.tallystick.program.cli.UndecidedView;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.PaymentOutcome;
import io.tallystick.queue.settle.QueueFunding;
import java.util.List;
import java.util.Locale;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code queue reconcile}. */
@Command(
    description = {
      "List the queue's pay-outs that a recovery has discarded, or decide one with a second person.",
      "The exit code of the list is 1 unless it is empty."
    },
    footer = {"", "Example:", "  ./${COMMAND-FULL-NAME}"})
public final class QueueReconcileCommand extends LedgerCommand {
  @Option(
      names = "--paid",
      paramLabel = "PAY-OUT",
      description = "The bank has made it: book it again.")
  String paid;

  @Option(
      names = "--unpaid",
      paramLabel = "PAY-OUT",
      description = "The bank has not made it, and will not: its money is free again.")
  String unpaid;

  @Mixin final RequestOptions waiting = new RequestOptions();

  QueueReconcileCommand(ProgramContext context) {
    super(context);
  }

  /** The undecided pay-outs of a queue, for this command and for {@code bank reconcile}. */
  public static List<UndecidedView.Line> lines(QueueFunding funding) {
    return funding.undecided().stream()
        .map(one -> new UndecidedView.Line(one, "queue reconcile --paid or --unpaid"))
        .toList();
  }

  @Override
  protected int run(Ledger ledger) {
    if (paid != null && unpaid != null) {
      throw usage("decide one pay-out at a time: --paid or --unpaid");
    }
    QueueFunding funding = new QueueFunding(ledger);
    if (paid == null && unpaid == null) {
      return list(ledger, lines(funding));
    }
    String payOut = paid == null ? unpaid : paid;
    PaymentOutcome outcome =
        paid == null ? funding.release(payOut) : funding.confirm(payOut, who());
    if (connection.isJson()) {
      print(
          JsonNodeFactory.instance
              .objectNode()
              .put("pay_out", payOut)
              .put("outcome", outcome.name().toLowerCase(Locale.ROOT)));
    } else {
      print(sentence(outcome, payOut));
    }
    return waiting.exitCode(outcome.isWaiting());
  }

  private int list(Ledger ledger, List<UndecidedView.Line> lines) {
    if (lines.isEmpty() && !connection.isJson()) {
      print("No pay-out is undecided.");
    } else {
      print(UndecidedView.of(ledger, lines));
    }
    return lines.isEmpty() ? DONE : REFUSED;
  }
}
