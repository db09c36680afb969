package io.tallystick.program.cli;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import io.tallystick.program.ledger.AccountKind.Program;
import io.tallystick.program.ledger.ForeignActivity;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.PaymentOutcome;
import io.tallystick.program.ledger.Quarantine;
import io.tallystick.program.ledger.Quarantine.Result;
import io.tallystick.program.ledger.Quarantine.Step;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code quarantine}, of card clearing and of the currency desk. */
@Command(
    name = "quarantine",
    description = "Void foreign holds and move foreign money to quarantine. Requires approval.")
public final class QuarantineCommand extends LedgerCommand {
  @Parameters(
      paramLabel = "ACCOUNT",
      description = "Accounts that check lists, such as set:B:EUR (default: all of them).")
  List<String> accounts = new ArrayList<>();

  @Mixin final WaitingOption waiting = new WaitingOption();

  private final Program program;

  public QuarantineCommand(ProgramContext context, Program program) {
    super(context);
    this.program = program;
  }

  @Override
  protected int run(Ledger ledger) {
    ForeignView view = new ForeignView(ledger, program, Ledger.Search.COMPLETE);
    List<ForeignActivity> chosen = chosen(view);
    Result result =
        chosen.isEmpty()
            ? new Result(PaymentOutcome.DONE_BEFORE, List.of(), true)
            : new Quarantine(ledger).request(chosen, who());
    if (connection.isJson()) {
      print(json(result));
    } else if (chosen.isEmpty()) {
      print("no foreign transfers or holds");
    } else {
      print(result, view);
    }
    return waiting.exitCode(result.outcome());
  }

  private List<ForeignActivity> chosen(ForeignView view) {
    for (String account : accounts) {
      if (view.found().stream().noneMatch(one -> one.account().equals(account))) {
        throw TallystickException.of(
            ErrorKind.NOT_FOUND,
            "nothing_foreign",
            account + " has no foreign transfers or holds: see " + view.command("check"));
      }
    }
    return view.found().stream()
        .filter(one -> accounts.isEmpty() || accounts.contains(one.account()))
        .toList();
  }

  private void print(Result result, ForeignView view) {
    TextTable table =
        new TextTable("account", "holds voided", "to quarantine", "already spent", "owed on");
    for (Step step : result.steps()) {
      table.row(
          step.account(),
          Integer.toString(step.voided()),
          view.amount(step.moved(), step.ledger()),
          view.amount(step.spent(), step.ledger()),
          step.owedOn());
    }
    table.print(context.out());
    print(
        result.outcome() == PaymentOutcome.WAITING
            ? "waits for a second person: " + APPROVALS
            : "done");
    if (!result.isComplete()) {
      print("More remains than one request can hold: run this again once it has settled.");
    }
  }

  private static ObjectNode json(Result result) {
    ObjectNode answer =
        JsonNodeFactory.instance
            .objectNode()
            .put("outcome", result.outcome().name().toLowerCase(Locale.ROOT))
            .put("complete", result.isComplete());
    ArrayNode steps = answer.putArray("accounts");
    for (Step step : result.steps()) {
      steps
          .addObject()
          .put("account", step.account())
          .put("ledger", step.ledger())
          .put("holds_voided", step.voided())
          .put("amount", Long.toString(step.moved()))
          .put("spent", Long.toString(step.spent()))
          .put("owed_on", step.owedOn().isEmpty() ? null : step.owedOn());
    }
    return answer;
  }
}
