package io.tallystick.nostro.ledger;

import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import io.tallystick.nostro.ledger.MemberMoney.Typed;
import io.tallystick.nostro.ledger.OrderBook.Placed;
import io.tallystick.nostro.order.OrderProgress;
import io.tallystick.nostro.order.PaymentOrder;
import io.tallystick.nostro.table.Nostro;
import io.tallystick.program.ledger.Ledger;
import java.math.BigDecimal;
import java.util.List;

/**
 * What a nostro account holds for orders: its opening balance, its entries and unmatched typed
 * pay-ins, less orders not yet debited.
 */
public final class NostroFunds {
  private final Ledger ledger;
  private final MemberMoney money;
  private final OrderBook orders;

  public NostroFunds(Ledger ledger, MemberMoney money, OrderBook orders) {
    this.ledger = ledger;
    this.money = money;
    this.orders = orders;
  }

  /**
   * Refuses an order above what its account holds.
   *
   * @param order with the account's row in force
   * @throws TallystickException {@code nostro_short}
   */
  public void require(PaymentOrder order, BankTables tables) {
    Nostro nostro = order.nostro();
    // Read as of one time, or a debit that is booked meanwhile would count twice or never.
    long atNs = ledger.newestNs();
    String bank = new BankAccounts(money.program()).bank(nostro);
    long held = nostro.openingBalance() + ledger.balances(List.of(bank), atNs).get(bank).net();
    for (Placed placed : orders.placed(nostro, 0, Long.MAX_VALUE)) {
      OrderProgress progress = placed.progressAt(atNs);
      held += progress.awaitsDebit() ? progress.unbooked(placed.order().amount()) : 0;
    }
    if (held < order.amount()) {
      // A slow search, and it can only add.
      List<Typed> typed = new BankLedger(ledger, money, nostro, tables).typedPayIns(atNs);
      held += typed.stream().mapToLong(Typed::amount).sum();
    }
    if (held < order.amount()) {
      throw TallystickException.of(
          ErrorKind.UNPROCESSABLE,
          "nostro_short",
          "the nostro account %s holds only %s %s after the orders under way: fund it, or load the"
                  .formatted(
                      nostro.name(),
                      BigDecimal.valueOf(held, order.scale()).toPlainString(),
                      nostro.currency())
              + " bank's latest statement");
    }
  }
}
