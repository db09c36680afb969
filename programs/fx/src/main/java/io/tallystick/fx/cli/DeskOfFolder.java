package io.tallystick.fx.cli;

import io.tallystick.fx.bank.DeskBank;
import io.tallystick.fx.desk.Desk;
import io.tallystick.fx.desk.DeskRules;
import io.tallystick.program.ledger.Ledger;
import java.io.IOException;
import java.time.InstantSource;

/**
 * Opens a desk for each payment by a settlement bank, since a desk is used by one thread and works
 * by one version of its tables.
 */
record DeskOfFolder(DeskFolder place, InstantSource clock) implements DeskBank.Opening {
  @Override
  public DeskRules rules(Ledger ledger) throws IOException {
    return place.rules(ledger);
  }

  @Override
  public Desk desk(Ledger ledger) throws IOException {
    return Desk.open(ledger, place.rules(ledger), place.snapshot(), clock);
  }
}
