package io.tallystick.rehearsal;

import io.tallystick.program.ledger.Codes;
import io.tallystick.program.ledger.Movement;
import io.tallystick.program.ledger.Settled;
import java.time.Instant;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * What the provider has paid in during the shortage of one currency, and has not used yet. That
 * money must stay at the bank, whatever the desk pays to others.
 */
final class ProviderFunds {
  private final BankAccount account;

  /** Minor units, from each time on. */
  private final NavigableMap<Instant, Long> unused = new TreeMap<>(Map.of(Instant.MIN, 0L));

  private int ordersJudged;

  ProviderFunds(BankAccount account) {
    this.account = account;
  }

  /**
   * Follows a transfer in this currency.
   *
   * @param balance the provider's, after the transfer
   * @param isShort whether any bank is short after the transfer
   */
  void read(Settled transfer, long balance, boolean isShort) {
    Movement money = transfer.movement();
    String own = "fx:" + Scheme.PROVIDER + ':' + account.currency();
    boolean isPayIn = transfer.code() == Codes.FX_PAY_IN || transfer.code() == Codes.BANK_MONEY;
    long amount = unused.lastEntry().getValue();
    if (isPayIn && money.credit().equals(own)) {
      amount += money.amount();
    } else if (money.debit().equals(own)) {
      amount -= money.amount();
    }
    unused.put(transfer.time(), isShort ? Math.max(0, Math.min(amount, balance)) : 0);
  }

  /** Judges the orders that the bank has received since the last call. */
  void judgeOrders() {
    for (BankOrder order : account.orders.subList(ordersJudged, account.orders.size())) {
      // A charge can fall on several banks' own pay-ins, so those do not rank below the provider's.
      if (Scheme.MEMBERS.contains(order.payee) && order.amount > account.paymentsOf(order.payee)) {
        long kept = unused.lowerEntry(order.created.plusSeconds(1)).getValue();
        long cash = account.cashAfter(order);
        Check.NO_BYSTANDER_LOSES.that(
            cash >= kept,
            "%s leaves %s at the bank, although the provider's unused pay-in is %s",
            order,
            Scheme.decimal(cash),
            Scheme.decimal(kept));
      }
    }
    ordersJudged = account.orders.size();
  }
}
