package io.tallystick.fx.trades.desk;

import io.tallystick.fx.trades.load.DeskRules;
import io.tallystick.program.ledger.Ledger;
import java.nio.file.Path;
import java.time.InstantSource;

/** Opens a desk: creates missing accounts and reads the ledger. */
@FunctionalInterface
public interface DeskOpener {
  /**
   * @param snapshot the file that spares reading the whole history; it can be lost without harm
   */
  Desk open(Ledger ledger, DeskRules rules, Path snapshot, InstantSource clock);
}
