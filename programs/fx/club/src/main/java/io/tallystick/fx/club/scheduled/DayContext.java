package io.tallystick.fx.club.scheduled;

import io.tallystick.fx.club.desk.ClubBank;
import io.tallystick.fx.club.desk.ClubDesk;
import io.tallystick.fx.club.position.PositionReader;
import io.tallystick.fx.trades.load.DeskRules;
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
