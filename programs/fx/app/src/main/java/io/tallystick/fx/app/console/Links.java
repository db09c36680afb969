package io.tallystick.fx.app.console;

import io.tallystick.fx.trades.book.Trade;
import io.tallystick.fx.trades.book.TradeId;
import io.tallystick.nostro.console.TreasuryPages;
import io.tallystick.program.console.Address;
import io.tallystick.program.console.Cell;
import java.time.LocalDate;

/** Names of pages, and links to the things on them. */
public final class Links {
  public static final String FUNDING = "positions";
  public static final String TRADES = "trades";
  public static final String WAITING = "waiting";
  public static final String UNMATCHED = "unmatched";
  public static final String DEFAULTS = "defaults";
  public static final String BANKS = "banks";

  private Links() {}

  public static Cell bank(String bank) {
    return Cell.text(bank).to(Address.of(BANKS, bank));
  }

  public static Cell nostro(String name) {
    return Cell.text(name).to(Address.of(TreasuryPages.NAME, name));
  }

  public static Cell trade(Trade trade) {
    return Cell.text(trade.label()).to(Address.of(TRADES, trade.id()));
  }

  static Cell trade(TradeId id) {
    return Cell.text(id).to(Address.of(TRADES, id));
  }

  /** The trades of a value date. */
  public static Cell valueDate(LocalDate date) {
    return Cell.text(date).to(Address.of(TRADES, "date", date.toString()));
  }
}
