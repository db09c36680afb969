package io.tallystick.nostro.desk;

import io.tallystick.nostro.error.BankError;
import io.tallystick.nostro.match.OpenItem;
import io.tallystick.nostro.money.BankTables;
import io.tallystick.nostro.money.MemberMoney;
import io.tallystick.nostro.orderbook.OrderBook;
import io.tallystick.nostro.reconcile.BankLedger;
import io.tallystick.nostro.register.Registers;
import io.tallystick.nostro.table.Nostro;
import io.tallystick.program.cli.ServerLog;
import io.tallystick.program.ledger.Ledger;
import java.time.InstantSource;
import java.util.HashSet;
import java.util.Set;

/** Logs each overdue statement, order and manual pay-in once in a server's run. Not thread-safe. */
public final class OverdueAlarms {
  private final Ledger ledger;
  private final BankProgram program;
  private final InstantSource clock;
  private final ServerLog log;

  /** Names of items; at most one for each account and day, and for each order and pay-in. */
  private final Set<String> logged = new HashSet<>();

  public OverdueAlarms(Ledger ledger, BankProgram program, InstantSource clock, ServerLog log) {
    this.ledger = ledger;
    this.program = program;
    this.clock = clock;
    this.log = log;
  }

  /** Runs one round. Reads only the books of accounts in which something can be overdue. */
  public void run() {
    BankTables tables = program.tables(ledger).withClock(clock);
    for (Nostro nostro : tables.nostros()) {
      MemberMoney money = program.money(ledger);
      if (nostro.habits().due().isPresent()
          || !OrderBook.of(money).inFlight(nostro, ledger.newestNs()).isEmpty()
          || !money.typedPayIns(nostro, 0, ledger.newestNs()).isEmpty()) {
        Registers.query(money, shared -> new BankLedger(money, nostro, tables, shared).overdue())
            .forEach(finding -> logOnce(nostro, finding.item()));
      }
    }
  }

  private void logOnce(Nostro nostro, OpenItem item) {
    if (logged.add(item.name())) {
      String message = "nostro account " + nostro.name() + ": " + item.what();
      BankError alarm =
          switch (item.kind()) {
            case OVERDUE -> BankError.STATEMENT_OVERDUE;
            case ORDER -> BankError.ORDER_OVERDUE;
            default -> BankError.PAY_IN_OVERDUE;
          };
      log.alarm("alarm: " + message, alarm.code(), message);
    }
  }
}
