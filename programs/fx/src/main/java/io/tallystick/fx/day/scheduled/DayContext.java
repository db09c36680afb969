package io.tallystick.fx.day.scheduled;

import io.tallystick.fx.desk.DeskRules;
import io.tallystick.fx.funding.bank.DeskBank;
import io.tallystick.fx.funding.bank.OpenDesk;
import io.tallystick.fx.position.PositionReader;
import io.tallystick.program.ledger.Ledger;
import java.nio.file.Path;
import java.time.InstantSource;

/**
 * What the scheduled day works with.
 *
 * @param bank folder of files from and for settlement banks
 * @param payments folder of orders in currencies without a nostro account
 * @param reports folder of the reports of value dates
 * @param who the operator's name in notes
 */
public record DayContext(
    Ledger ledger,
    OpenDesk open,
    DeskBank program,
    InstantSource clock,
    Path bank,
    Path payments,
    Path reports,
    String who,
    DayEvents events) {
  DeskRules rules() {
    return open.rules();
  }

  PositionReader balances() {
    return new PositionReader(ledger, rules().tables(), rules().scales(), clock);
  }
}
