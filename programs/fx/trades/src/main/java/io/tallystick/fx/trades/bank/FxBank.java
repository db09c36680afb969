package io.tallystick.fx.trades.bank;

import io.tallystick.fx.trades.load.DeskRules;
import io.tallystick.fx.trades.tables.SharedTables;
import io.tallystick.nostro.desk.BankProgram;
import io.tallystick.nostro.money.BankTables;
import io.tallystick.program.calendar.Calendars;
import io.tallystick.program.ledger.Ledger;

/** One version of a desk's tables, for its settlement banks. */
public abstract class FxBank implements BankProgram {
  private final DeskRules rules;

  protected FxBank(DeskRules rules) {
    this.rules = rules;
  }

  protected DeskRules rules() {
    return rules;
  }

  @Override
  public BankTables tables(Ledger ledger) {
    return rules.banks();
  }

  @Override
  public Calendars calendars(Ledger ledger, long bookedNs) {
    return new SharedTables(ledger).calendarsAt(bookedNs).orElseGet(rules::calendars);
  }

  @Override
  public int scale(Ledger ledger, String currency) {
    return rules.scales().of(currency);
  }
}
