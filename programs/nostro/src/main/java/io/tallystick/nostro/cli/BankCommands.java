package io.tallystick.nostro.cli;

import static io.tallystick.options.grammar.Noun.noun;

import io.tallystick.nostro.desk.BankProgram;
import io.tallystick.options.grammar.Noun;
import io.tallystick.options.grammar.Verb;
import io.tallystick.program.cli.ProgramContext;
import java.nio.file.Path;
import java.util.function.Supplier;

/** {@code bank}: statements in, payment orders out, and the reconciliation of both. */
public final class BankCommands {
  private final ProgramContext context;
  private final Supplier<BankProgram> program;

  /**
   * @param program evaluated only if one of these commands is needed
   */
  public BankCommands(ProgramContext context, Supplier<BankProgram> program) {
    this.context = context;
    this.program = program;
  }

  /**
   * Creates the noun.
   *
   * @param folder the program's default folder
   */
  public Noun create(Path folder) {
    return noun(
        "bank",
        "Import statements of settlement banks, follow payment orders, reconcile nostro accounts.",
        verb("import", () -> new BankLoadCommand(folder)).alias("bank load"),
        verb("reconcile", () -> new ReconcileCommand(folder)),
        noun(
            "statement",
            "List the statements that are stored for each booking day.",
            verb("list", StatementsCommand::new)),
        orders(folder),
        items(folder));
  }

  private Noun orders(Path folder) {
    return noun(
        "order",
        "List and recall payment orders, and end those that the bank leaves in doubt.",
        verb("list", OrdersCommand::new).alias("bank orders"),
        verb("recall", OrderEndCommands.Recall::new),
        verb("withdraw", OrderEndCommands.Withdraw::new).alias("bank withdraw"),
        verb("reject", () -> new OrderEndCommands.Reject(folder)).alias("bank reject"),
        verb("confirm", OrderEndCommands.Confirm::new).alias("bank confirm"),
        verb("release", ReleaseCommand::new).alias("bank release"));
  }

  private Noun items(Path folder) {
    return noun(
        "item",
        "List and resolve open items: statement entries that could not be matched.",
        verb("list", ItemsCommand::new).alias("bank items"),
        verb("assign", OpenItemCommands.Assign::new).alias("bank assign"),
        verb("match", OpenItemCommands.Match::new).alias("bank match"),
        verb("return", () -> new ReturnCommand(folder))
            .alias("bank return")
            .optionAlias("--account", "--payer-account")
            .optionAlias("--bic", "--payer-bic")
            .optionAlias("--name", "--payer-name")
            .optionAlias("--payments", "--out"),
        verb("accept", OpenItemCommands.Accept::new).alias("bank accept"),
        verb("dismiss", OpenItemCommands.Dismiss::new).alias("bank dismiss"),
        verb("reopen", OpenItemCommands.TakeBack::new).alias("bank take-back"));
  }

  private Verb verb(String name, Supplier<BankCommand> create) {
    return context.verb(
        name,
        () -> {
          BankCommand command = create.get();
          command.program = program.get();
          return command;
        });
  }
}
