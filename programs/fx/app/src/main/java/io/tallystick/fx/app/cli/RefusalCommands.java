package io.tallystick.fx.app.cli;

import io.tallystick.fx.trades.book.RefusedReport;
import io.tallystick.fx.trades.booking.RefusedReports;
import io.tallystick.fx.trades.desk.Desk;
import io.tallystick.fx.trades.load.DeskRules;
import io.tallystick.options.grammar.Noun;
import io.tallystick.program.cli.Listing;
import io.tallystick.program.cli.ProgramContext;
import io.tallystick.program.cli.RequestOptions;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code refusal list} and {@code refusal dismiss}. */
final class RefusalCommands {
  private RefusalCommands() {}

  static Noun create(ProgramContext context) {
    return Noun.noun(
        "refusal",
        "List and dismiss the reports that the desk has refused.",
        context.verb("list", ListAll::new),
        context.verb("dismiss", Dismiss::new));
  }

  @Command(
      description =
          "List the refused drop copies, rows and messages whose task is open; oldest first.",
      footer = {"", "Example:", "  ./${COMMAND-FULL-NAME}"})
  static final class ListAll extends DeskCommand {
    private record Answer(Listing<RefusedReport> refusals) {}

    @Override
    int run(Desk desk, DeskRules rules) {
      Listing<RefusedReport> rows =
          Listing.of(desk.refusedReports().open())
              .column("id", RefusedReport::id)
              .column("bank", one -> one.leg().bank())
              .column("venue", one -> one.leg().venue())
              .column("kind", one -> one.leg().kind())
              .column("exec id", one -> one.leg().execId())
              .column("names", RefusedReport::named)
              .column("terms", RefusedReport::terms)
              .column(
                  "open trades",
                  one ->
                      String.join(
                          ", ",
                          desk.refusedReports().namedBy(one).stream()
                              .map(RefusedReports::dated)
                              .toList()))
              .column("reason", RefusedReport::reason);
      printJson(new Answer(rows));
      print(rows.table());
      return DONE;
    }
  }

  @Command(
      description =
          "End the tasks of refused reports. No trade changes. At a bank's own desk, a second person approves it.",
      footer = {"", "Example:", "  ./${COMMAND-FULL-NAME} 3fa22e888db5c67e"})
  static final class Dismiss extends DeskCommand {
    @Parameters(paramLabel = "ID", arity = "1..*", description = "As fx refusal list shows it.")
    List<String> ids = new ArrayList<>();

    @Mixin final RequestOptions waiting = new RequestOptions();

    private record Answer(List<String> dismissed) {}

    @Override
    int run(Desk desk, DeskRules rules) {
      boolean waits = kind().dismiss(desk, ids).isWaiting();
      printJson(new Answer(waits ? List.of() : ids));
      print(waits ? WAITS : "dismissed: " + String.join(", ", ids));
      return waiting.exitCode(waits);
    }
  }
}
