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
        verb("import", () -> new BankLoadCommand(folder)),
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
        verb("list", OrdersCommand::new),
        verb("recall", OrderEndCommands.Recall::new),
        verb("withdraw", OrderEndCommands.Withdraw::new),
        verb("reject", () -> new OrderEndCommands.Reject(folder)),
        verb("confirm", OrderEndCommands.Confirm::new),
        verb("release", ReleaseCommand::new));
  }

  private Noun items(Path folder) {
    return noun(
        "item",
        "List and resolve open items: statement entries that could not be matched.",
        verb("list", ItemsCommand::new),
        verb("assign", OpenItemCommands.Assign::new),
        verb("match", OpenItemCommands.Match::new),
        verb("return", () -> new ReturnCommand(folder)),
        verb("accept", OpenItemCommands.Accept::new),
        verb("dismiss", OpenItemCommands.Dismiss::new),
        verb("reopen", OpenItemCommands.TakeBack::new));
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
