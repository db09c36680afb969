package io.tallystick.program.cli;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tallystick.program.ledger.AccountKind.Program;
import io.tallystick.program.ledger.ForeignActivity;
import io.tallystick.program.ledger.Ledger;
import picocli.CommandLine.Command;

/** {@code check}, of card clearing and of the currency desk. */
@Command(
    name = "check",
    description =
        "List foreign transfers and holds on the program's accounts. Exits with 1 if there are any.")
public final class CheckCommand extends LedgerCommand {
  private final Program program;

  public CheckCommand(ProgramContext context, Program program) {
    super(context);
    this.program = program;
  }

  @Override
  protected int run(Ledger ledger) {
    ForeignView view = new ForeignView(ledger, program, Ledger.Search.COMPLETE);
    if (connection.isJson()) {
      ObjectNode answer = JsonNodeFactory.instance.objectNode();
      print(answer.set("foreign", view.json()));
    } else if (view.found().isEmpty()) {
      print("no foreign transfers or holds");
    } else {
      view.table().print(context.out());
      print("");
      for (ForeignActivity activity : view.found()) {
        int unlisted = activity.count() - activity.transfers().size();
        print(
            view.summary(activity)
                + (unlisted > 0 ? " (" + unlisted + " older transfers are not listed)" : ""));
      }
      print("To void the holds and remove the money: " + view.command("quarantine"));
    }
    view.fullAccounts().forEach(this::warn);
    return view.found().isEmpty() ? DONE : REFUSED;
  }
}
