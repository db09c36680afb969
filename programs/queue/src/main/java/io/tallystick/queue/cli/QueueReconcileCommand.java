package io.tallystick.queue.cli;

import io.tallystick.program.cli.LedgerCommand;
import io.tallystick.program.cli.Listing;
import io.tallystick.program.cli.ProgramJson;
import io.tallystick.program.cli.RequestOptions;
import io.tallystick.program.cli.UndecidedView;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.PaymentOutcome;
import io.tallystick.queue.settle.QueueFunding;
import java.util.List;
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

  /** The undecided pay-outs of a queue, for this command and for {@code bank reconcile}. */
  public static List<UndecidedView.Line> lines(QueueFunding funding) {
    return funding.undecided().stream()
        .map(one -> new UndecidedView.Line(one, "queue reconcile --paid or --unpaid"))
        .toList();
  }

  @Override
  protected int run(Ledger ledger) {
    require(paid == null || unpaid == null, "decide one pay-out at a time: --paid or --unpaid");
    QueueFunding funding = new QueueFunding(ledger);
    if (paid == null && unpaid == null) {
      Listing<?> undecided = UndecidedView.of(ledger, lines(funding));
      print(undecided, "No pay-out is undecided.");
      return undecided.isEmpty() ? DONE : REFUSED;
    }
    String payOut = paid == null ? unpaid : paid;
    PaymentOutcome outcome =
        paid == null ? funding.release(payOut) : funding.confirm(payOut, who());
    printJson(new UndecidedView.Decided(payOut, ProgramJson.code(outcome)));
    print(sentence(outcome, payOut));
    return waiting.exitCode(outcome.isWaiting());
  }
}
