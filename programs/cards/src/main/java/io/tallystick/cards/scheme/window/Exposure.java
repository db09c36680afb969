package io.tallystick.cards.scheme.window;

import io.tallystick.cards.scheme.event.route.CreditAccounts;
import io.tallystick.cards.scheme.ledger.Accounts;
import io.tallystick.cards.scheme.table.Cap;
import io.tallystick.client.Balances;
import io.tallystick.program.ledger.CardholderAccounts;
import io.tallystick.program.ledger.LedgerBalances;
import io.tallystick.program.ledger.Reserves;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * A member's use of its {@code stop_at} in one currency. Amounts are in minor units.
 *
 * @param holds the holds and reservations of the cards that it has issued
 * @param credits the reservations of the original credits that it has sent as an acquirer
 * @param position negative if it owes
 * @param funds its available funds, less its debt
 */
public record Exposure(long holds, long credits, long position, long funds) {
  /** The exposure for its cards and for alarms. A credit position does not lower it. */
  public long total() {
    return holds + Math.max(0, credits - position) - funds;
  }

  /** The exposure for its refunds, original credits and pay-outs; negative with a surplus. */
  public long unfunded() {
    return credits - position - funds;
  }

  /** That of one member; see {@link #read(LedgerBalances, Collection, long)}. */
  public static Exposure read(LedgerBalances ledger, Cap cap, long holdsAtNs) {
    return read(ledger, List.of(cap), holdsAtNs).get(cap);
  }

  /**
   * Those of the members with these caps, in two requests.
   *
   * @param holdsAtNs the time as of which holds and reservations count, in nanoseconds since 1970
   */
  public static Map<Cap, Exposure> read(
      LedgerBalances ledger, Collection<Cap> caps, long holdsAtNs) {
    List<String> held = new ArrayList<>();
    List<String> booked = new ArrayList<>();
    for (Cap cap : caps) {
      held.add(CardholderAccounts.issuer(cap.member(), cap.currency()));
      held.add(CreditAccounts.of(cap.member(), cap.currency()));
      booked.add(Accounts.position(cap.member(), cap.currency()));
      booked.add(Accounts.settlement(cap.member(), cap.currency()));
      booked.add(Reserves.CARDS.account(Accounts.settlement(cap.member(), cap.currency())));
      booked.add(Accounts.debt(cap.member(), cap.currency()));
    }
    // In this order a hold that clears in between counts twice, rather than not at all.
    Map<String, Balances> balances = new HashMap<>(ledger.cardholderBalances(held, holdsAtNs));
    held.forEach(account -> balances.putIfAbsent(account, Balances.ZERO));
    balances.putAll(ledger.balances(booked, LedgerBalances.NOW));
    Map<Cap, Exposure> exposures = new HashMap<>();
    caps.forEach(cap -> exposures.put(cap, of(cap.member(), cap.currency(), balances)));
    return exposures;
  }

  private static Exposure of(String member, String currency, Map<String, Balances> balances) {
    return new Exposure(
        balances.get(CardholderAccounts.issuer(member, currency)).creditsPending(),
        balances.get(CreditAccounts.of(member, currency)).debitsPending(),
        balances.get(Accounts.position(member, currency)).net(),
        Reserves.CARDS.asHold(balances, Accounts.settlement(member, currency)).available()
            + balances.get(Accounts.debt(member, currency)).net());
  }
}
