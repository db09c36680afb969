package io.tallystick.program.cli;

import io.tallystick.program.ledger.AccountKind.Program;
import io.tallystick.program.ledger.ForeignActivity;
import io.tallystick.program.ledger.Ledger;
import java.util.Optional;
import java.util.function.Function;
import picocli.CommandLine.Command;

/** {@code check}, of card clearing and of the currency desk. */
@Command(
    description =
        "List unauthorised postings and holds on the program's accounts; for cards also unbacked credits. Exits with 1 if there are any.",
    footer = {"", "Example:", "  ./${COMMAND-FULL-NAME}"})
public final class CheckCommand extends LedgerCommand {
  private final Program program;
  private final Optional<Function<Ledger, Unbacked>> audit;

  /**
   * Transfers of the program's own participant that lack what should back them.
   *
   * @param summary their number, and the remedy
   */
  public record Unbacked(Listing<?> rows, String summary) {}

  private record Answer(Listing<?> foreign, Optional<Listing<?>> unbacked) {}

  /**
   * @param audit empty unless the program also checks its own transfers
   */
  public CheckCommand(Program program, Optional<Function<Ledger, Unbacked>> audit) {
    this.program = program;
    this.audit = audit;
  }

  @Override
  protected int run(Ledger ledger) {
    ForeignView view = new ForeignView(ledger, program, Ledger.Search.COMPLETE);
    Optional<Unbacked> unbacked = audit.map(search -> search.apply(ledger));
    printJson(new Answer(view.accounts(), unbacked.map(Unbacked::rows)));
    print(view);
    unbacked.ifPresent(this::print);
    view.fullAccounts().forEach(this::warn);
    boolean isBacked = unbacked.stream().allMatch(found -> found.rows().isEmpty());
    return view.found().isEmpty() && isBacked ? DONE : REFUSED;
  }

  private void print(ForeignView view) {
    if (view.found().isEmpty()) {
      print("no unauthorised postings or holds");
      return;
    }
    print(view.table());
    print("");
    for (ForeignActivity activity : view.found()) {
      int unlisted = activity.count() - activity.transfers().size();
      print(
          view.summary(activity)
              + (unlisted > 0 ? " (" + unlisted + " older transfers are not listed)" : ""));
    }
    print("To void the holds and remove the money: " + view.command("posting quarantine"));
  }

  private void print(Unbacked found) {
    if (!found.rows().isEmpty()) {
      print("");
      print(found.rows().table());
      print("");
    }
    print(found.summary());
  }
}
