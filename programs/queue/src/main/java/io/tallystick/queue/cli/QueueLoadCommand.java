package io.tallystick.queue.cli;

import io.tallystick.options.ReadingOption;
import io.tallystick.program.approval.ImportApprovals;
import io.tallystick.program.cli.LedgerCommand;
import io.tallystick.program.cli.RequestOptions;
import io.tallystick.program.event.ImportRequested.Subject;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.queue.settle.QueueDesk;
import io.tallystick.queue.settle.QueueRuns;
import io.tallystick.queue.settle.payment.Payment;
import io.tallystick.queue.settle.payment.RunFigures;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code queue import}. */
@Command(
    description = {
      "Queue the payments of a file, then settle what can settle. One invalid row rejects the"
          + " file.",
      "Columns: payer, reference, payee, currency, amount; optional: priority, not_before,"
          + " not_after.",
      "Loading the same file again has no effect."
    },
    footer = {"", "Example:", "  ./${COMMAND-FULL-NAME} payments.csv"})
final class QueueLoadCommand extends LedgerCommand {
  @Parameters(paramLabel = "FILE", description = "CSV or a spreadsheet (.xlsx).")
  Path file;

  @Mixin final SolverOptions solver = new SolverOptions();
  @Mixin final ReadingOption form = new ReadingOption();
  @Mixin final RequestOptions waiting = new RequestOptions();

  private record Answer(int entered, List<?> runs) {}

  @Override
  protected int run(Ledger ledger) throws IOException {
    ImportApprovals.Reader<List<Payment>> reader = path -> PaymentFile.read(path, form.get());
    Optional<List<Payment>> admitted =
        new ImportApprovals(ledger)
            .importFile(
                Subject.PAYMENTS, file, path -> PaymentFile.shown(reader.read(path)), reader);
    if (admitted.isEmpty()) {
      return fileWaits();
    }
    List<Payment> payments = admitted.get();
    new QueueDesk(ledger, context.clock()).enterAll(payments);
    QueueRuns runs = new QueueRuns(ledger, solver.choice(), context.clock());
    List<RunFigures> figures = new ArrayList<>();
    runs.run(payments.stream().map(Payment::currency).distinct().sorted().toList(), figures::add);
    printJson(new Answer(payments.size(), figures));
    print(payments.size() + " payments entered");
    figures.forEach(run -> RunView.lines(run).forEach(this::print));
    return DONE;
  }
}
