package io.tallystick.fx.app.cli;

import io.tallystick.fx.app.kind.Desks;
import io.tallystick.fx.bilateral.desk.BilateralDesk;
import io.tallystick.fx.bilateral.pay.PayableOrders;
import io.tallystick.fx.bilateral.report.BilateralView;
import io.tallystick.fx.bilateral.tasks.CashNeed;
import io.tallystick.fx.bilateral.tasks.PayableWaits;
import io.tallystick.fx.club.net.Schedule;
import io.tallystick.fx.club.net.ScheduleJson;
import io.tallystick.fx.club.report.ScheduleView;
import io.tallystick.fx.trades.desk.Desk;
import io.tallystick.fx.trades.load.DeskRules;
import io.tallystick.fx.trades.report.Amounts;
import io.tallystick.nostro.money.MemberMoney;
import io.tallystick.program.cli.Listing;
import picocli.CommandLine.Command;

/** {@code schedule show}. */
@Command(
    description = {
      "Show net positions, the funding schedule and the savings from netting.",
      "At a bank's own desk: each open payment, and the cash that each nostro account needs."
    },
    footer = {"", "Example:", "  ./${COMMAND-FULL-NAME}"})
final class ScheduleCommand extends DeskCommand {
  @Override
  int run(Desk desk, DeskRules rules) {
    if (desk instanceof BilateralDesk own) {
      return showPayments(own, new PayableOrders(own).money());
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

  private int showPayments(BilateralDesk desk, MemberMoney money) {
    BilateralView view = new BilateralView(desk);
    Listing<?> payments = view.payments();
    Listing<?> cash = view.cash(CashNeed.all(desk, new PayableWaits(desk, money).cash()));
    printJson(new Payments(payments, cash));
    print(payments.table());
    if (!cash.isEmpty()) {
      print("");
      print(cash.table());
    }
    return DONE;
  }
}
