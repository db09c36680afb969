package io.tallystick.cards.app.console;

import io.tallystick.cards.scheme.card.CardAccounts;
import io.tallystick.client.Balances;
import io.tallystick.program.cli.Minor;
import io.tallystick.program.ledger.LedgerBalances;
import java.util.List;
import java.util.Map;

/** A card's amounts in minor units, as its page and {@code card show} state them. */
public record CardFunds(
    @Minor long balance, @Minor long held, @Minor long owed, @Minor long available) {
  public static CardFunds read(LedgerBalances ledger, CardAccounts card) {
    Map<String, Balances> balances =
        ledger.cardholderBalances(List.of(card.token(), card.debtAccount()));
    Balances own = balances.get(card.token());
    long owed = -balances.get(card.debtAccount()).net();
    return new CardFunds(own.net(), own.debitsPending(), owed, Math.max(0, own.available() - owed));
  }
}
