package io.tallystick.fx.app.cli;

import io.tallystick.fx.app.kind.Desks;
import io.tallystick.fx.bilateral.desk.BilateralDesk;
import io.tallystick.fx.bilateral.desk.Outlook;
import io.tallystick.fx.bilateral.pay.PayableOrders;
import io.tallystick.fx.bilateral.report.BilateralView;
import io.tallystick.fx.bilateral.rules.CashLadder;
import io.tallystick.fx.club.net.Schedule;
import io.tallystick.fx.club.net.ScheduleJson;
import io.tallystick.fx.club.report.ScheduleView;
import io.tallystick.fx.trades.desk.Desk;
import io.tallystick.fx.trades.load.DeskRules;
import io.tallystick.fx.trades.report.Amounts;
import io.tallystick.program.cli.Listing;
import io.tallystick.tables.TableWriter;
import java.io.IOException;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code schedule show}. */
@Command(
    description = {
      "Show net positions, the funding schedule and the savings from netting.",
      "At a bank's own desk: each open payment, and each nostro account's cash ladder for five days."
    },
    footer = {"", "Example:", "  ./${COMMAND-FULL-NAME}"})
final class ScheduleCommand extends DeskCommand {
  @Option(
      names = "--csv",
      description = "At a bank's own desk, print only the cash ladders, as CSV.")
  boolean isCsv;

  @Override
  int run(Desk desk, DeskRules rules) throws IOException {
    require(!isCsv || !isJson(), "choose --csv or --json");
    if (isCsv) {
      TableWriter table = TableWriter.plain(context.out());
      BilateralView.laddersCsv(ladders(Desks.own(desk)), table);
      table.flush();
      return DONE;
    }
    if (desk instanceof BilateralDesk own) {
      return showPayments(own);
    }
    Schedule schedule = Desks.club(desk).schedule();
    printJson(ScheduleJson.write(schedule.dues()));
    ScheduleView view = new ScheduleView(new Amounts(rules.scales()));
    print(view.dues(schedule.dues(), schedule));
    for (var savings : schedule.savings().entrySet()) {
      print("");
      print("value date " + savings.getKey());
      print(view.savings(savings.getValue()));
    }
    return DONE;
  }

  private record Payments(Listing<?> payments, Listing<?> cash) {}

  private static List<CashLadder.Rung> ladders(BilateralDesk desk) {
    return new Outlook(desk, new PayableOrders(desk).money()).ladders();
  }

  private int showPayments(BilateralDesk desk) {
    Listing<?> payments = new BilateralView(desk).payments();
    Listing<?> cash = BilateralView.ladders(ladders(desk));
    printJson(new Payments(payments, cash));
    print(payments.table());
    if (!cash.isEmpty()) {
      print("");
      print(cash.table());
    }
    return DONE;
  }
}
