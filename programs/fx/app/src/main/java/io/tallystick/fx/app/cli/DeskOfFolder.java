package io.tallystick.fx.app.cli;

import io.tallystick.fx.app.kind.DeskBank;
import io.tallystick.fx.app.kind.Desks;
import io.tallystick.fx.trades.desk.Desk;
import io.tallystick.fx.trades.ledger.TableVersions;
import io.tallystick.fx.trades.load.DeskRules;
import io.tallystick.fx.trades.tables.SharedTables;
import io.tallystick.program.ledger.Ledger;
import java.io.IOException;
import java.time.InstantSource;
import java.util.Optional;

/**
 * Opens a desk for each payment by a settlement bank, since a desk is used by one thread and works
 * by one version of its tables.
 */
final class DeskOfFolder implements DeskBank.Opening {
  private final DeskFolder place;
  private final InstantSource clock;

  /** Kept while their tables are in force, since a server asks for them in every round. */
  private volatile Optional<DeskRules> latest = Optional.empty();

  DeskOfFolder(DeskFolder place, InstantSource clock) {
    this.place = place;
    this.clock = clock;
  }

  @Override
  public DeskRules rules(Ledger ledger) throws IOException {
    TableVersions inForce = new SharedTables(ledger).inForce();
    Optional<DeskRules> known =
        latest.filter(rules -> !inForce.isEmpty() && rules.versions().equals(inForce));
    DeskRules rules = known.isPresent() ? known.get() : place.rules(ledger);
    latest = Optional.of(rules);
    return rules;
  }

  @Override
  public Desk desk(Ledger ledger) throws IOException {
    return Desks.open(ledger, rules(ledger), place.snapshot(), clock);
  }

  @Override
  public InstantSource clock() {
    return clock;
  }
}
