package io.tallystick.program.cli;

import io.tallystick.program.error.ProgramError;
import io.tallystick.program.ledger.AccountKind.Program;
import io.tallystick.program.ledger.ForeignActivity;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.PaymentOutcome;
import io.tallystick.program.treasury.Quarantine;
import io.tallystick.program.treasury.Quarantine.Result;
import io.tallystick.program.treasury.Quarantine.Step;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code quarantine}, of card clearing and of the currency desk. */
@Command(
    description =
        "Void unauthorised holds and move unauthorised postings to quarantine. Requires approval.",
    footer = {"", "Example:", "  ./${COMMAND-FULL-NAME}"})
public final class QuarantineCommand extends LedgerCommand {
  @Parameters(
      paramLabel = "ACCOUNT",
      description = "Accounts that check lists, such as set:B:EUR (default: all of them).")
  List<String> accounts = new ArrayList<>();

  @Option(
      names = "--operator-key",
      paramLabel = "FILE",
      description = "An operator's key, to void holds that debit other participants' accounts.")
  Path operatorKey;

  @Mixin final RequestOptions waiting = new RequestOptions();

  private final Program program;

  private record Answer(
      String outcome, boolean complete, List<String> tooFull, Listing<?> accounts) {}

  QuarantineCommand(Program program) {
    this.program = program;
  }

  @Override
  protected int run(Ledger ledger) throws IOException {
    ForeignView view = new ForeignView(ledger, program, Ledger.Search.COMPLETE);
    List<ForeignActivity> chosen = chosen(view);
    int ofOthers = chosen.stream().mapToInt(one -> one.holdsOfOthers().size()).sum();
    Result result = request(ledger, chosen, ofOthers > 0);
    Listing<Step> steps = steps(result, view);
    printJson(
        new Answer(
            ProgramJson.code(result.outcome()), result.isComplete(), result.tooFull(), steps));
    if (chosen.isEmpty()) {
      print("no unauthorised postings or holds");
    } else if (!result.steps().isEmpty()) {
      print(steps.table());
      print(result.outcome().isWaiting() ? WAITS : "done");
      if (!result.isComplete()) {
        print("More remains: run this again once the request has settled.");
      }
    }
    view.fullAccounts().forEach(this::warn);
    for (String account : result.tooFull()) {
      warn(
          account
              + " is too full to move its unauthorised postings, which stay there and are not counted");
    }
    if (ofOthers > 0 && operatorKey == null) {
      warn(
          "holds that debit other participants' accounts remain: %d. Only an operator can void them:"
                  .formatted(ofOthers)
              + " run this again with --operator-key FILE");
      return REFUSED;
    }
    return result.tooFull().isEmpty() ? waiting.exitCode(result.outcome().isWaiting()) : REFUSED;
  }

  private Result request(Ledger ledger, List<ForeignActivity> chosen, boolean needsOperator)
      throws IOException {
    if (chosen.isEmpty()) {
      return new Result(PaymentOutcome.DONE_BEFORE, List.of(), true, List.of());
    }
    Quarantine quarantine = new Quarantine(ledger);
    if (!needsOperator || operatorKey == null) {
      Result own = quarantine.request(chosen, who());
      return new Result(
          own.outcome(), own.steps(), own.isComplete() && !needsOperator, own.tooFull());
    }
    Result voids = quarantine.requestVoids(connection.ledgerAs(operatorKey), chosen, who());
    Result own = quarantine.request(chosen, who());
    return new Result(
        own.outcome() == PaymentOutcome.WAITING ? own.outcome() : voids.outcome(),
        Stream.concat(voids.steps().stream(), own.steps().stream()).toList(),
        voids.isComplete() && own.isComplete(),
        own.tooFull());
  }

  private List<ForeignActivity> chosen(ForeignView view) {
    for (String account : accounts) {
      if (view.found().stream().noneMatch(one -> one.account().equals(account))) {
        throw ProgramError.NOTHING_FOREIGN.error(
            account
                + " has no unauthorised postings or holds: see "
                + view.command("posting check"));
      }
    }
    return view.found().stream()
        .filter(one -> accounts.isEmpty() || accounts.contains(one.account()))
        .toList();
  }

  private static Listing<Step> steps(Result result, ForeignView view) {
    return Listing.of(result.steps())
        .column("account", Step::account)
        .field("ledger", Step::ledger)
        .column("holds voided", Step::voided)
        .text("to quarantine", step -> view.amount(step.moved(), step.ledger()))
        .text("already spent", step -> view.amount(step.spent(), step.ledger()))
        .amountField("amount", Step::moved)
        .amountField("spent", Step::spent)
        .column("owed on", step -> step.owedOn().isEmpty() ? null : step.owedOn());
  }
}
