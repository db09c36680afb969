package io.tallystick.fx.cli;

import io.tallystick.fx.desk.Desk;
import io.tallystick.fx.desk.DeskRules;
import io.tallystick.fx.report.Amounts;
import io.tallystick.fx.report.RiskView;
import io.tallystick.fx.risk.RiskReport;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code risk show}. */
@Command(
    description = "Show a bank's three risk tests, with the headroom under each limit.",
    footer = {"", "Example:", "  ./${COMMAND-FULL-NAME} A"})
final class RiskCommand extends DeskCommand {
  @Parameters(paramLabel = "BANK", description = "Such as ALPHA.")
  String bank;

  @Override
  int run(Desk desk, DeskRules rules) {
    RiskReport report = desk.risk(bank);
    RiskView view = new RiskView(new Amounts(rules.scales()));
    printJson(view.json(bank, report));
    print(view.table(report));
    return DONE;
  }
}
