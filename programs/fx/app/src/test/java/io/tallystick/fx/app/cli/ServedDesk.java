package io.tallystick.fx.app.cli;

import io.tallystick.fx.club.desk.ClubBank;
import io.tallystick.fx.club.desk.ClubDesk;
import io.tallystick.fx.club.scheduled.DayContext;
import io.tallystick.fx.club.scheduled.ScheduledDay;
import io.tallystick.fx.trades.report.Amounts;
import io.tallystick.nostro.cli.BankLog;
import io.tallystick.nostro.desk.BankDesk;
import io.tallystick.nostro.orderbook.OrderBook;
import io.tallystick.program.cli.ProgramContext;
import io.tallystick.program.cli.ServerLog;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.RequestingLedger;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;

/** A {@link BankedDesk} with the table {@code day}, and its server. */
abstract class ServedDesk extends BankedDesk {
  @BeforeEach
  void scheduleTheDay() throws IOException {
    table("day", "opens,closes,zone", "05:00,17:00,UTC");
    approved("table import " + folder.resolve("tables"));
  }

  /** Starts a new server, and returns all orders after some rounds and their approvals. */
  List<String> served() throws IOException {
    return served(ledger::approveAll);
  }

  List<String> served(Runnable approver) throws IOException {
    ClubDesk open = desk();
    PrintWriter out = new PrintWriter(new StringWriter());
    ProgramContext context = new ProgramContext(out, out, options -> ledger, this::now, Map.of());
    ServerLog log = new ServerLog(context, "fx", false);
    Ledger server = new RequestingLedger(ledger, RequestingLedger.Requester.SERVER);
    ClubBank bank = new ClubBank(open);
    ScheduledDay day =
        new ScheduledDay(
            new DayContext(
                server,
                open,
                bank,
                this::now,
                new DayContext.Folders(place().bank(), place().reports()),
                "test",
                new DayLog(log, new Amounts(open.rules().scales()))),
            () -> {});
    BankDesk banks = new BankDesk(server, bank, place().bank(), this::now, new BankLog(log));
    for (int round = 0; round < 2; round++) {
      ledger.pass(Duration.ofSeconds(6));
      open.settle();
      day.run(now());
      approver.run();
      banks.run();
      day.finishPayOuts();
    }
    return open.rules().banks().nostros().stream()
        .flatMap(
            nostro -> OrderBook.of(bank.money(ledger)).placed(nostro, 0, Long.MAX_VALUE).stream())
        .map(OrderBook.Placed::order)
        .map(one -> one.reference().replace("-" + today(), "") + ' ' + one.amount() / 100)
        .toList();
  }
}
