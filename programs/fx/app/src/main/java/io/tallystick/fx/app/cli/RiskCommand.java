package io.tallystick.fx.app.cli;

import io.tallystick.fx.app.kind.Desks;
import io.tallystick.fx.bilateral.desk.BilateralDesk;
import io.tallystick.fx.bilateral.report.BilateralView;
import io.tallystick.fx.club.report.RiskView;
import io.tallystick.fx.club.risk.RiskReport;
import io.tallystick.fx.trades.desk.Desk;
import io.tallystick.fx.trades.load.DeskRules;
import io.tallystick.fx.trades.report.Amounts;
import io.tallystick.program.cli.Listing;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code risk show}. */
@Command(
    description = {
      "Show a bank's three risk tests, with the headroom under each limit.",
      "At a bank's own desk: the exposure to a counterparty, and its limit."
    },
    footer = {"", "Example:", "  ./${COMMAND-FULL-NAME} A"})
final class RiskCommand extends DeskCommand {
  @Parameters(paramLabel = "BANK", description = "Such as ALPHA.")
  String bank;

  private record Answer(String member, boolean passes, Listing<?> tests) {}

  @Override
  int run(Desk desk, DeskRules rules) {
    if (desk instanceof BilateralDesk own) {
      Listing<?> risk = BilateralView.risks(List.of(own.risk(bank)));
      printJson(risk.single());
      print(risk.table());
      return DONE;
    }
    RiskReport report = Desks.club(desk).risk(bank);
    Listing<?> tests = new RiskView(new Amounts(rules.scales())).tests(report);
    printJson(new Answer(bank, report.failure().isEmpty(), tests));
    print(tests.table());
    return DONE;
  }
}
