package io.tallystick.queue.cli;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tallystick.options.JsonText;
import io.tallystick.program.approval.ApprovedChanges;
import io.tallystick.program.cli.Attempts;
import io.tallystick.program.cli.ChangeLog;
import io.tallystick.program.cli.LedgerCommand;
import io.tallystick.program.cli.PolicyWatch;
import io.tallystick.program.cli.Scheduler;
import io.tallystick.program.cli.ServerLog;
import io.tallystick.program.currency.Money;
import io.tallystick.program.event.ImportRequested.Subject;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.queue.settle.QueueRounds;
import io.tallystick.queue.settle.QueueRounds.When;
import io.tallystick.queue.settle.QueueRuns;
import io.tallystick.queue.settle.payment.RunFigures;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.RoundingMode;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToLongFunction;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code queue serve}. */
@Command(
    description = {
      "Settle waiting payments at regular intervals.",
      "Runs until stopped. It is safe to kill, and safe to run more than once."
    },
    footer = {"", "Example:", "  ./${COMMAND-FULL-NAME} --every 10"})
final class QueueServeCommand extends LedgerCommand {
  private static final Duration PAUSE = Duration.ofSeconds(1);
  private static final Duration BETWEEN_CHECKS = Duration.ofSeconds(5);

  /** Decimal places of the option {@code --rise}, whatever the currency has. */
  private static final int RISE_PLACES = 2;

  @Option(
      names = "--every",
      paramLabel = "SECONDS",
      defaultValue = "30",
      description = "Time between two runs (default: ${DEFAULT-VALUE}).")
  int everySeconds;

  @Option(
      names = "--rise",
      paramLabel = "AMOUNT",
      description = "Also run when a bank's balance has risen by this amount, such as 5000.00.")
  String rise;

  @Mixin final QueueFolder place = new QueueFolder();
  @Mixin final SolverOptions solver = new SolverOptions();

  @Override
  protected int run(Ledger ledger) throws InterruptedException {
    require(everySeconds >= 1, "--every takes 1 second or more");
    QueueRuns runs = new QueueRuns(ledger, solver.choice(), context.clock());
    QueueRounds rounds =
        new QueueRounds(
            ledger, runs, context.clock(), new When(Duration.ofSeconds(everySeconds), risen()));
    ServerLog log = new ServerLog(context, "queue", isJson());
    if (!isJson()) {
      log.log("a run every " + everySeconds + " s", log.event("started"));
    }
    try (Scheduler tasks = context.schedulers().create(4, log::failure)) {
      tasks.every(PAUSE, new Attempts(() -> rounds.turn(run -> log(run, log)), log::failure));
      QueuePayOuts payOuts = new QueuePayOuts(ledger, place.folder);
      // Its finding also stops the commands of other folders.
      tasks.every(BETWEEN_CHECKS, new Attempts(payOuts::requireBookings, log::failure));
      ApprovedChanges approved =
          new ApprovedChanges(
              ledger,
              Map.of(
                  Subject.PAYMENTS,
                  new QueueSteps(ledger, context.clock())::submitApproved,
                  Subject.QUEUE_PAY_OUT,
                  payOuts::payApproved),
              new ChangeLog(log));
      tasks.every(ApprovedChanges.PAUSE, new Attempts(approved::run, log::failure));
      PolicyWatch.start(tasks, ledger, log);
      return tasks.await();
    }
  }

  /** The rise in minor units of each currency, rounded up. */
  private Optional<ToLongFunction<String>> risen() {
    if (rise == null) {
      return Optional.empty();
    }
    BigDecimal amount = BigDecimal.valueOf(amount(rise, "", RISE_PLACES), RISE_PLACES);
    return Optional.of(
        currency ->
            amount
                .setScale(Money.scale(currency), RoundingMode.CEILING)
                .unscaledValue()
                .min(BigInteger.valueOf(Long.MAX_VALUE))
                .longValue());
  }

  private static void log(RunFigures run, ServerLog log) {
    log.log(
        String.join("; ", RunView.lines(run)),
        log.event("run").setAll((ObjectNode) JsonText.tree(run)));
  }
}
