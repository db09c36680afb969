package io.tallystick.queue.cli;

import static io.tallystick.options.grammar.Grammar.Task.task;
import static io.tallystick.options.grammar.Noun.noun;

import io.tallystick.options.grammar.CommandRunner;
import io.tallystick.options.grammar.Grammar;
import io.tallystick.options.grammar.Noun;
import io.tallystick.options.grammar.Word;
import io.tallystick.program.cli.ProgramContext;
import io.tallystick.program.cli.ProgramFailures;
import java.util.List;
import java.util.stream.Stream;

/** The commands of {@code ./tallystick queue}, with the spellings of earlier releases. */
public final class QueueCommandLine {
  private static final String DESCRIPTION =
      "Liquidity-saving payment queue: payments wait until they can settle together.";

  private QueueCommandLine() {}

  public static CommandRunner create(ProgramContext context) {
    Grammar.Task solver =
        task(
            "Study a file, without a server",
            context.verb("generate", GenerateCommand::new),
            context.verb("solve", SolveCommand::new),
            context.verb("chart", ChartCommand::new).optionAlias("--output", "--out"));
    Grammar grammar =
        new Grammar(
            "tallystick queue",
            DESCRIPTION,
            Stream.concat(onLedger(context, "").stream(), Stream.of(solver)).toList(),
            List.of(
                "submit A B EUR 12.50 --reference 17",
                "solve queue.json --mode exact",
                "help run"));
    return new CommandRunner(grammar, new ProgramFailures("queue"), context.invocation());
  }

  /** The released spelling {@code fx queue}. */
  public static Noun belowFx(ProgramContext context) {
    Stream<Word> verbs =
        onLedger(context, "queue ").stream().flatMap(task -> task.words().stream());
    return noun("queue", DESCRIPTION, verbs.toArray(Word[]::new)).hidden();
  }

  /**
   * @param prefix the words between the program's name and a released verb
   */
  private static List<Grammar.Task> onLedger(ProgramContext context, String prefix) {
    return List.of(
        task(
            "Queue payments",
            context.verb("submit", QueueSubmitCommand::new),
            context.verb("import", QueueLoadCommand::new).alias(prefix + "load"),
            context.verb("list", QueueListCommand::new)),
        task(
            "Change payments",
            context
                .verb("update", QueueChangeCommands.SetPriority::new)
                .alias(prefix + "priority")
                .optionAlias("--to", "--priority"),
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
            context.verb("report", QueueReportCommand::new).optionAlias("--output", "--out")));
  }
}
