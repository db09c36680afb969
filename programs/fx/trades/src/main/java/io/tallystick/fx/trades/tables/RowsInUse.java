package io.tallystick.fx.trades.tables;

import io.tallystick.base.TallystickException;
import io.tallystick.fx.trades.book.Trade;
import io.tallystick.fx.trades.book.TradeView;
import io.tallystick.fx.trades.error.DeskError;
import io.tallystick.fx.trades.history.History;
import io.tallystick.fx.trades.ledger.Accounts;
import io.tallystick.fx.trades.load.DeskTables;
import io.tallystick.program.ledger.Ledger;
import java.util.ArrayList;
import java.util.List;

/**
 * Prevents the removal of members and currencies that have balances, debts, limits or open trades.
 */
public final class RowsInUse {

  private RowsInUse() {}

  /** Fails with {@code row_needed} if the new tables omit one that is in use. */
  static void check(
      DeskTables before, DeskTables now, Ledger ledger, History history, TablePolicy policy) {
    List<String> lost = new ArrayList<>();
    for (String member : before.members().keySet()) {
      for (String currency : before.instalments().keySet()) {
        if (!has(now, member, currency)) {
          lost.add(Accounts.balance(member, currency));
          lost.add(Accounts.debt(member, currency));
          lost.add(Accounts.lossShare(member, currency));
          lost.add(Accounts.counterparty(member, currency));
        }
      }
    }
    ledger
        .balances(lost, Ledger.NOW)
        .forEach(
            (account, balance) -> {
              if (balance.net() != 0) {
                throw needed(account, "it has a balance or a limit");
              }
            });
    for (Trade trade :
        history.book().trades().filter(policy::needsRows).map(TradeView::trade).toList()) {
      if (!has(now, trade.party(), trade.paidCurrency())
          || !has(now, trade.counterparty(), trade.receivedCurrency())) {
        throw needed(trade.id().toString(), "the trade is still open");
      }
    }
    history
        .settlementBooks()
        .forEach(book -> book.requireRows((member, currency) -> has(now, member, currency)));
  }

  private static boolean has(DeskTables tables, String member, String currency) {
    return tables.members().containsKey(member) && tables.instalments().containsKey(currency);
  }

  public static TallystickException needed(String what, String rule) {
    return DeskError.ROW_NEEDED.field(
        "table", what, rule + ": keep its member and currency in the tables");
  }
}
