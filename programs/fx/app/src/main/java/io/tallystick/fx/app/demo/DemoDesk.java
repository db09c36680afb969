package io.tallystick.fx.app.demo;

import io.tallystick.fx.app.kind.DeskBank;
import io.tallystick.fx.app.kind.Desks;
import io.tallystick.fx.bilateral.desk.BilateralDesk;
import io.tallystick.fx.club.desk.ClubDesk;
import io.tallystick.fx.club.position.PositionReader;
import io.tallystick.fx.trades.desk.Desk;
import io.tallystick.fx.trades.load.DeskRules;
import io.tallystick.nostro.simulator.BankDay;
import io.tallystick.program.ledger.Ledger;
import java.nio.file.Path;

/**
 * The desk of the demonstration, which its settlement banks pay and are paid by.
 *
 * @param rules those of the desk
 * @param bankFiles folder of the files from and for settlement banks
 */
public record DemoDesk(Ledger ledger, Desk desk, DeskRules rules, Path bankFiles, DemoClock clock)
    implements DeskBank.Opening {
  @Override
  public DeskRules rules(Ledger ignored) {
    return rules;
  }

  @Override
  public Desk desk(Ledger ignored) {
    desk.catchUp();
    return desk;
  }

  /** The settlement banks on a value date. */
  BankDay banks(DemoDay day) {
    return new BankDay(ledger, new DeskBank(this), bankFiles, day.valueDate(), clock);
  }

  PositionReader balances() {
    return new PositionReader(ledger, rules.tables(), rules.scales(), clock);
  }

  ClubDesk club() {
    return Desks.club(desk);
  }

  BilateralDesk own() {
    return Desks.own(desk);
  }
}
