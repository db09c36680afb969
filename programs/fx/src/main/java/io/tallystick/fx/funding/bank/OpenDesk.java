package io.tallystick.fx.funding.bank;

import io.tallystick.fx.desk.Desk;
import io.tallystick.fx.desk.DeskRules;
import io.tallystick.program.ledger.Ledger;

/** The desk of a command, for its settlement banks. */
public record OpenDesk(Desk desk, DeskRules rules) implements DeskBank.Opening {
  @Override
  public DeskRules rules(Ledger ledger) {
    return rules;
  }

  @Override
  public Desk desk(Ledger ledger) {
    return desk;
  }
}
