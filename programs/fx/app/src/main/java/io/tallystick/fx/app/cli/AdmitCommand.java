package io.tallystick.fx.app.cli;

import io.tallystick.fx.club.day.LateTrades;
import io.tallystick.fx.club.desk.ClubDesk;
import io.tallystick.fx.trades.book.UnadmittedTrades;
import io.tallystick.fx.trades.load.DeskRules;
import io.tallystick.program.cli.RequestOptions;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code trade admit}. */
@Command(
    description = {
      "Let trades settle that banks have resent after a recovery, although their cut-off has passed.",
      "A second person approves. Trades that are not admitted expire at pay-out resume."
    },
    footer = {"", "Example:", "  ./${COMMAND-FULL-NAME} A/17 A/18"})
final class AdmitCommand extends ClubCommand {
  @Parameters(
      paramLabel = "ID",
      arity = "0..*",
      description = "Either side of a matched trade (default: all that await admission).")
  List<String> ids = new ArrayList<>();

  @Mixin final RequestOptions waiting = new RequestOptions();

  /**
   * @param remaining matched trades that await admission, apart from these
   * @param unmatched late trades whose other side is missing
   */
  private record Answer(String outcome, List<String> trades, long remaining, long unmatched) {}

  @Override
  int runAtClub(ClubDesk desk, DeskRules rules) {
    LateTrades.Request request =
        desk.lateTrades()
            .admit(ids.stream().map(id -> find(desk, id).id()).collect(Collectors.toSet()));
    UnadmittedTrades late = desk.book().unadmitted();
    long remaining =
        late.matched().stream()
            .filter(trade -> request.trades().stream().noneMatch(one -> one.is(trade)))
            .count();
    long unmatched =
        late.sides().stream().filter(side -> desk.book().get(side).match().isEmpty()).count();
    printJson(
        new Answer(
            request.isWaiting() ? "waiting" : "done",
            request.trades().stream().map(one -> one.first().side().toString()).toList(),
            remaining,
            unmatched));
    request.trades().forEach(one -> print(one.text()));
    print(request.isWaiting() ? WAITS : "trades admitted: " + request.trades().size());
    if (remaining > 0) {
      print(
          "further trades that await admission: "
              + remaining
              + "; repeat this command for them"
              + (request.isWaiting() ? " after the approval" : ""));
    }
    if (unmatched > 0) {
      print(
          "late trades without a match: "
              + unmatched
              + "; their counterparties have to resend them first");
    }
    return waiting.exitCode(request.isWaiting());
  }
}
