package io.tallystick.fx.club.position;

import io.tallystick.client.Balances;
import io.tallystick.fx.trades.currency.Scales;
import io.tallystick.fx.trades.ledger.Accounts;
import io.tallystick.fx.trades.load.DeskTables;
import io.tallystick.program.currency.MinorUnits;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Reserves;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.function.ToLongFunction;

/** Reads all members' balances, valued at current rates. */
public final class PositionReader {
  private static final long NANOS_PER_SECOND = 1_000_000_000;

  private final Ledger ledger;
  private final DeskTables tables;
  private final Scales scales;
  private final InstantSource clock;

  public PositionReader(Ledger ledger, DeskTables tables, Scales scales, InstantSource clock) {
    this.ledger = ledger;
    this.tables = tables;
    this.scales = scales;
    this.clock = clock;
  }

  public Ledger ledger() {
    return ledger;
  }

  public DeskTables tables() {
    return tables;
  }

  public Scales scales() {
    return scales;
  }

  /** Current posted balances. A report that also shows trades uses {@link BookPositions}. */
  public Positions posted() {
    return read(now(), Ledger.NOW, Balances::net);
  }

  /**
   * Current available balances, less pending debits and disputed credits, for every decision to pay
   * or settle.
   */
  public Positions available() {
    return read(now(), Ledger.NOW, Balances::available);
  }

  /** Available balances at a time in nanoseconds since 1970, valued at the rates of that time. */
  public Positions availableAt(long atNs) {
    return read(Instant.ofEpochSecond(atNs / NANOS_PER_SECOND), atNs, Balances::available);
  }

  private Positions read(Instant moment, long atNs, ToLongFunction<Balances> amount) {
    return Positions.read(ledger, tables, tables.rates().at(moment, scales::of), atNs, amount);
  }

  /** The members that have a disputed credit in any currency. */
  public List<String> disputed() {
    Map<String, Balances> balances =
        ledger.balances(Positions.accounts(tables, Ledger.NOW), Ledger.NOW);
    return tables.members().keySet().stream()
        .filter(
            member ->
                tables.instalments().keySet().stream()
                    .anyMatch(
                        currency ->
                            Reserves.FX.amount(balances, Accounts.balance(member, currency)) > 0))
        .toList();
  }

  /** The present time. */
  public Instant now() {
    return clock.instant();
  }

  /** An amount for people, such as {@code EUR 12.50}. */
  public String text(String currency, long amount) {
    return currency + ' ' + MinorUnits.format(amount, scales.of(currency));
  }
}
