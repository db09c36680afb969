package io.tallystick.cards.clearing.refund;

import io.tallystick.cards.scheme.card.KeptCards;
import io.tallystick.cards.scheme.ledger.Accounts;
import io.tallystick.cards.scheme.table.Catalogue;
import io.tallystick.client.Balances;
import io.tallystick.program.ledger.Ledger;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Reads what a member's {@code stop_at} limits: its debit position and debt, less its funds. */
public final class UnfundedDebits {
  private UnfundedDebits() {}

  /** Minor units by currency, in one request; negative if the member has more than it owes. */
  public static Map<String, Long> read(
      Ledger ledger, String member, Collection<String> currencies) {
    List<String> accounts = new ArrayList<>();
    for (String currency : currencies) {
      accounts.add(Accounts.position(member, currency));
      accounts.add(Accounts.debt(member, currency));
      accounts.add(Accounts.settlement(member, currency));
    }
    Map<String, Balances> balances = ledger.balances(accounts, Ledger.NOW);
    Map<String, Long> unfunded = new HashMap<>();
    for (String currency : currencies) {
      unfunded.put(
          currency,
          -balances.get(Accounts.position(member, currency)).net()
              - balances.get(Accounts.debt(member, currency)).net()
              - balances.get(Accounts.settlement(member, currency)).available());
    }
    return unfunded;
  }

  /**
   * The figure that limits a pay-out. Unbacked sales must not free the funds behind a refund that a
   * kept card may have spent, so they do not count while such a refund is unsettled.
   */
  public static long beforePayOut(
      Ledger ledger, Catalogue catalogue, String member, String currency) {
    long unfunded = read(ledger, member, List.of(currency)).get(currency);
    if (KeptCards.issuerAccounts(ledger, catalogue.members()).isEmpty()) {
      return unfunded;
    }
    UnbackedSales.Unsettled unsettled = new UnbackedSales(ledger).read(member, currency);
    return unfunded + (unsettled.toKeptCards() > 0 ? Math.max(0, unsettled.unbacked()) : 0);
  }
}
