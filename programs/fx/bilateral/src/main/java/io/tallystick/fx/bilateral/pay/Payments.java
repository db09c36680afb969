package io.tallystick.fx.bilateral.pay;

import io.tallystick.fx.bilateral.desk.BilateralDesk;
import io.tallystick.nostro.order.PayOut;
import io.tallystick.nostro.payout.PayOutLog;
import io.tallystick.nostro.payout.PayOutRunner;
import java.io.IOException;
import java.nio.file.Path;

/** Requests, books and writes the orders of a bank's own desk. Confined to the desk's thread. */
public final class Payments {
  private final PayableOrders payables;
  private final PayOutRunner runner;

  /**
   * @param bank the folder of the settlement banks' files
   * @param who the server's name in notes
   */
  public Payments(PayableOrders payables, Path bank, PayOutLog log, String who) {
    BilateralDesk desk = payables.desk();
    this.payables = payables;
    this.runner = new PayOutRunner(desk.ledger(), payables.bank(), bank, desk.clock(), log, who);
  }

  public void run() throws IOException {
    for (PayOut outdated : payables.outdated()) {
      runner.withdraw(outdated, payables);
    }
    runner.finish();
    runner.order(payables);
  }
}
