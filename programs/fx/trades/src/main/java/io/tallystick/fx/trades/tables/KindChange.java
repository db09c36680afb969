package io.tallystick.fx.trades.tables;

import io.tallystick.fx.trades.error.DeskError;
import io.tallystick.fx.trades.history.History;
import io.tallystick.fx.trades.ledger.Accounts;
import io.tallystick.fx.trades.load.DeskTables;
import io.tallystick.fx.trades.load.OwnBank;
import io.tallystick.fx.trades.load.TableFiles;
import io.tallystick.program.ledger.Ledger;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** A desk is a club or one bank's own, so that no trade settles in both ways. */
final class KindChange {
  private KindChange() {}

  /**
   * Refuses another kind, or another own bank, once the desk has a trade or a member has money.
   *
   * @param before empty if the ledger has no tables; the desk has then been a club, if anything
   */
  static void requireKept(
      Optional<DeskTables> before, DeskTables now, History history, Ledger ledger) {
    if (before
        .flatMap(DeskTables::ownBank)
        .map(OwnBank::member)
        .equals(now.ownBank().map(OwnBank::member))) {
      return;
    }
    DeskTables former = before.orElse(now);
    List<String> accounts = new ArrayList<>();
    for (String member : former.members().keySet()) {
      for (String currency : former.instalments().keySet()) {
        accounts.addAll(Accounts.money(member, currency));
        accounts.add(Accounts.counterparty(member, currency));
      }
    }
    if (history.book().size() > 0
        || !history.past().all().isEmpty()
        || ledger.balances(accounts, Ledger.NOW).values().stream()
            .anyMatch(balance -> balance.net() != 0)) {
      throw DeskError.DESK_KIND_FIXED.field(
          "table",
          TableFiles.OWN_BANK,
          "the table own-bank cannot change once the desk has a trade, a balance or a short limit: run the other desk on a ledger of its own");
    }
  }
}
