package io.tallystick.fx.club.funding;

import io.tallystick.fx.trades.load.DeskTables;
import io.tallystick.nostro.money.BankBooks;
import io.tallystick.nostro.money.BankTables;
import io.tallystick.nostro.reconcile.NostroFunds;
import io.tallystick.nostro.table.Nostro;
import io.tallystick.program.ledger.Ledger;
import java.util.function.ToLongFunction;

/**
 * The cash from which the desk pays out, by currency and in minor units: the settlement bank's
 * {@link NostroFunds} where {@code nostros} has a row, else the {@link RecordedFunds}. Not
 * thread-safe.
 */
public final class DeskCash implements ToLongFunction<String> {
  private final BankTables banks;
  private final NostroFunds atBank;
  private final RecordedFunds recorded;

  public DeskCash(Ledger ledger, DeskTables tables, BankTables banks) {
    this.banks = banks;
    this.atBank = new NostroFunds(new DeskMoney(ledger, new BankBooks(), tables));
    this.recorded = new RecordedFunds(ledger);
  }

  @Override
  public long applyAsLong(String currency) {
    return banks
        .payingFrom(currency, Nostro.Use.FX)
        .map(nostro -> atBank.cash(nostro, banks))
        .orElseGet(() -> recorded.available(currency));
  }
}
