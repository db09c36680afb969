package io.tallystick.cards.clearing.booking;

import io.tallystick.cards.scheme.ledger.Accounts;
import io.tallystick.cards.scheme.window.OpenWindows;
import io.tallystick.client.Balances;
import io.tallystick.program.ledger.CardholderAccounts;
import io.tallystick.program.ledger.Ledger;
import java.util.List;
import java.util.Map;

/**
 * A suspended member's collateral in one currency, and what it owes. Amounts are in minor units.
 *
 * @param windows its debits in the unsettled windows, including the open one
 * @param holds on its kept cards, which will clear in any case
 */
record SecuredDebts(long collateral, long debt, long windows, long holds) {
  /**
   * Reads in the order in which money moves, so what moves in between counts twice, rather than not
   * at all.
   */
  static SecuredDebts read(Ledger ledger, OpenWindows unsettled, String member, String currency) {
    String cards = CardholderAccounts.issuer(member, currency);
    String position = Accounts.position(member, currency);
    String debt = Accounts.debt(member, currency);
    String collateral = Accounts.collateral(member, currency);
    long holds =
        ledger
            .cardholderBalances(List.of(cards))
            .getOrDefault(cards, Balances.ZERO)
            .creditsPending();
    long before = ledger.balance(position).net();
    OpenWindows.Debt closed = unsettled.debts().getOrDefault(position, OpenWindows.Debt.NONE);
    Map<String, Balances> after = ledger.balances(List.of(position, debt, collateral), Ledger.NOW);
    long open = Math.min(before, after.get(position).net()) - closed.net();
    return new SecuredDebts(
        after.get(collateral).available(),
        -after.get(debt).net(),
        closed.debits() + Math.max(0, -open),
        holds);
  }

  long owed() {
    return debt + windows + holds;
  }

  /**
   * The amount of further earlier sales that can clear; may be negative.
   *
   * @param cleared those of this suspension so far. They are part of the windows' debits at first,
   *     and still count once those are paid, or false sales could take the collateral's worth every
   *     day
   */
  long room(long cleared) {
    return collateral - debt - holds - Math.max(windows, cleared);
  }
}
