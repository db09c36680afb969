package io.tallystick.fx.cli;

import io.tallystick.fx.desk.Desk;
import io.tallystick.fx.desk.DeskRules;
import io.tallystick.fx.report.Amounts;
import io.tallystick.fx.report.RiskView;
import io.tallystick.fx.risk.RiskReport;
import io.tallystick.program.cli.Listing;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code risk show}. */
@Command(
    description = "Show a bank's three risk tests, with the headroom under each limit.",
    footer = {"", "Example:", "  ./${COMMAND-FULL-NAME} A"})
final class RiskCommand extends DeskCommand {
  @Parameters(paramLabel = "BANK", description = "Such as ALPHA.")
  String bank;

  private record Answer(String member, boolean passes, Listing<?> tests) {}

  @Override
  int run(Desk desk, DeskRules rules) {
    RiskReport report = desk.risk(bank);
    Listing<?> tests = new RiskView(new Amounts(rules.scales())).tests(report);
    printJson(new Answer(bank, report.failure().isEmpty(), tests));
    print(tests.table());
    return DONE;
  }
}
