package io.tallystick.fx.app.cli;

import io.tallystick.fx.app.kind.Desks;
import io.tallystick.fx.bilateral.report.BilateralView;
import io.tallystick.fx.bilateral.tasks.NetPosition;
import io.tallystick.fx.trades.desk.Desk;
import io.tallystick.fx.trades.load.DeskRules;
import io.tallystick.tables.TableWriter;
import java.io.IOException;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code net show}. */
@Command(
    description = {
      "Show the nets of confirmed trades by counterparty, currency and value date, with their trades.",
      "We receive positive amounts and pay negative ones. A gross trade is a net of its own."
    },
    footer = {"", "Example:", "  ./${COMMAND-FULL-NAME} --counterparty B --csv"})
final class NetCommand extends DeskCommand {
  @Mixin final NetFilter filter = new NetFilter();

  @Option(names = "--csv", description = "Print CSV, with a row for each trade and currency.")
  boolean isCsv;

  @Override
  int run(Desk desk, DeskRules rules) throws IOException {
    require(!isCsv || !isJson(), "choose --csv or --json");
    filter.check(rules);
    BilateralView view = new BilateralView(Desks.own(desk));
    List<NetPosition> nets =
        NetPosition.all(Desks.own(desk)).stream()
            .filter(net -> filter.selects(net.counterparty(), net.valueDate()))
            .toList();
    if (isCsv) {
      TableWriter table = TableWriter.plain(context.out());
      view.csv(nets, table);
      table.flush();
    } else {
      print(view.nets(nets), "No confirmed trades.");
    }
    return DONE;
  }
}
