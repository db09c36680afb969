package io.tallystick.fx.club.position;

import io.tallystick.client.Balances;
import io.tallystick.fx.trades.history.History;
import io.tallystick.fx.trades.ledger.Accounts;
import io.tallystick.fx.trades.load.DeskTables;
import io.tallystick.fx.trades.rates.Valuation;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Movement;
import io.tallystick.program.ledger.Settled;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToLongFunction;

/**
 * The balances that belong to a desk's book, for reports that combine the two.
 *
 * <p>Current balances may include a trade that another desk has just settled, and that the book
 * still shows as due. Only numbered steps change both. So if the book lacks a step, the balances
 * are read at the height before it. The book does not advance, and a busy desk cannot delay a
 * report.
 */
public final class BookPositions {
  private final PositionReader current;
  private final History history;

  public BookPositions(PositionReader current, History history) {
    this.current = current;
    this.history = history;
  }

  public Positions posted() {
    return read(Balances::net);
  }

  /** Less pending debits. */
  public Positions available() {
    return read(Balances::available);
  }

  private Positions read(ToLongFunction<Balances> amount) {
    Ledger ledger = current.ledger();
    DeskTables tables = current.tables();
    Map<String, Valuation> rates = tables.rates().at(current.now(), current.scales()::of);
    Map<String, Balances> now = ledger.balances(Positions.accounts(tables, Ledger.NOW), Ledger.NOW);
    // Looked up second, so that it finds every step that the balances include.
    Optional<Settled> unread = history.unreadStep();
    if (unread.isEmpty()) {
      return Positions.of(now, tables, rates, amount);
    }
    long atNs = unread.get().timestampNs() - 1;
    Positions then = Positions.read(ledger, tables, rates, atNs, amount);
    for (String member : tables.members().keySet()) {
      for (String currency : tables.instalments().keySet()) {
        String debt = Accounts.debt(member, currency);
        // An account of debts keeps no earlier balances, but has few transfers, and usually none.
        if (!now.get(debt).equals(Balances.ZERO)) {
          ledger.transfersOf(
              debt, 0, atNs, row -> then.of(member).add(currency, credited(debt, row.movement())));
        }
      }
    }
    return then;
  }

  private static long credited(String account, Movement moved) {
    return moved.credit().equals(account) ? moved.amount() : -moved.amount();
  }
}
