package io.tallystick.fx.day.scheduled;

import io.tallystick.fx.desk.ClubDesk;
import io.tallystick.fx.desk.DeskRules;
import io.tallystick.fx.funding.bank.ClubBank;
import io.tallystick.fx.position.PositionReader;
import io.tallystick.program.ledger.Ledger;
import java.nio.file.Path;
import java.time.InstantSource;

/**
 * What the scheduled day works with.
 *
 * @param who the operator's name in notes
 */
public record DayContext(
    Ledger ledger,
    ClubDesk desk,
    ClubBank program,
    InstantSource clock,
    Folders folders,
    String who,
    DayEvents events) {
  /**
   * @param bank files from and for settlement banks
   * @param reports the reports of value dates
   */
  public record Folders(Path bank, Path reports) {}

  DeskRules rules() {
    return desk.rules();
  }

  PositionReader balances() {
    return new PositionReader(ledger, rules().tables(), rules().scales(), clock);
  }
}
