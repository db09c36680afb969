package io.tallystick.fx.app.cli;

import io.tallystick.fx.app.kind.Desks;
import io.tallystick.fx.bilateral.book.Fixing;
import io.tallystick.fx.bilateral.desk.BilateralDesk;
import io.tallystick.fx.bilateral.pay.PayableOrders;
import io.tallystick.fx.bilateral.report.BilateralView;
import io.tallystick.fx.bilateral.tasks.PayableWaits;
import io.tallystick.fx.trades.desk.Desk;
import io.tallystick.fx.trades.load.DeskRules;
import java.util.Comparator;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code fixing list}. */
@Command(
    description = {
      "List recent payables and receivables, with what is open and why.",
      "We receive positive amounts and pay negative ones."
    },
    footer = {"", "Example:", "  ./${COMMAND-FULL-NAME} --counterparty B"})
final class FixingListCommand extends DeskCommand {
  @Mixin final NetFilter filter = new NetFilter();

  @Override
  int run(Desk desk, DeskRules rules) {
    filter.check(rules);
    BilateralDesk own = Desks.own(desk);
    List<Fixing> fixings =
        own.settlements()
            .fixings()
            .filter(one -> filter.selects(one.name().counterparty(), one.valueDate()))
            .sorted(Comparator.comparing(Fixing::valueDate))
            .toList();
    PayableWaits waits = new PayableWaits(own, new PayableOrders(own).money());
    print(new BilateralView(own).fixings(fixings, waits), "No payables or receivables.");
    return DONE;
  }
}
