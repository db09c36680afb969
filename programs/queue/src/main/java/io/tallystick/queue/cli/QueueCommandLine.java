package io.tallystick.queue.cli;

import static io.tallystick.options.grammar.Grammar.Task.task;

import io.tallystick.options.grammar.CommandRunner;
import io.tallystick.options.grammar.Grammar;
import io.tallystick.program.cli.ProgramContext;
import io.tallystick.program.cli.ProgramFailures;
import java.util.List;

/** The commands of {@code ./tallystick queue}. */
public final class QueueCommandLine {
  private QueueCommandLine() {}

  public static CommandRunner create(ProgramContext context) {
    return new CommandRunner(grammar(context), new ProgramFailures("queue"), context.invocation());
  }

  private static Grammar grammar(ProgramContext context) {
    return new Grammar(
        "tallystick queue",
        "Liquidity-saving payment queue: payments wait until they can settle together.",
        List.of(
            task(
                "Queue payments",
                context.verb("submit", QueueSubmitCommand::new),
                context.verb("import", QueueLoadCommand::new),
                context.verb("list", QueueListCommand::new)),
            task(
                "Change payments",
                context.verb("update", QueueChangeCommands.SetPriority::new),
                context.verb("hold", QueueChangeCommands.Hold::new),
                context.verb("release", QueueChangeCommands.Release::new),
                context.verb("cancel", QueueChangeCommands.Cancel::new)),
            task(
                "Fund",
                context.verb("pay-in", QueueMoneyCommands.PayIn::new),
                context.verb("pay-out", QueueMoneyCommands.PayOut::new),
                context.verb("reconcile", QueueReconcileCommand::new)),
            task(
                "Settle",
                context.verb("run", QueueRunCommand::new),
                context.verb("serve", QueueServeCommand::new),
                context.verb("report", QueueReportCommand::new)),
            task(
                "Study a file, without a server",
                context.verb("generate", GenerateCommand::new),
                context.verb("solve", SolveCommand::new),
                context.verb("chart", ChartCommand::new))),
        List.of(
            "submit A B EUR 12.50 --reference 17", "solve queue.json --mode exact", "help run"));
  }
}
