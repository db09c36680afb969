package io.tallystick.fx.club.report;

import io.tallystick.fx.club.net.Net;
import io.tallystick.fx.club.report.DayFigures.BankFunding;
import io.tallystick.fx.trades.ledger.Accounts;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToLongBiFunction;

/**
 * Dues of a value date, and how much of them has been received. Payments beyond the dues are
 * ignored. Pure.
 */
final class DayFunding {
  /** By the account credited by pay-ins. */
  private final Map<String, BankFunding> byAccount = new LinkedHashMap<>();

  /**
   * The state before the first pay-in of the day.
   *
   * @param nets net positions of all trades, including failed ones
   * @param balances by member and currency; they reduce the dues
   */
  DayFunding(List<Net> nets, ToLongBiFunction<String, String> balances) {
    for (Net net : nets) {
      String member = net.position().member();
      String currency = net.position().currency();
      if (net.amount() < 0) {
        String account = Accounts.balance(member, currency);
        byAccount.put(account, new BankFunding(member, currency, -net.amount(), 0));
        paidIn(account, Math.max(0, balances.applyAsLong(member, currency)));
      }
    }
  }

  /** Adds a pay-in; returns the part that was still due. */
  long paidIn(String account, long amount) {
    BankFunding before = byAccount.get(account);
    if (before == null) {
      return 0;
    }
    long counted = Math.min(amount, before.missing());
    byAccount.put(
        account,
        new BankFunding(before.bank(), before.currency(), before.due(), before.paid() + counted));
    return counted;
  }

  /** What the bank has paid of its dues so far; 0 without dues. */
  long paid(String account) {
    BankFunding funding = byAccount.get(account);
    return funding == null ? 0 : funding.paid();
  }

  List<BankFunding> all() {
    return List.copyOf(byAccount.values());
  }
}
