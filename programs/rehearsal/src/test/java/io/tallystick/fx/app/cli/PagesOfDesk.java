package io.tallystick.fx.app.cli;

import io.tallystick.fx.app.kind.DeskBank;
import io.tallystick.fx.app.kind.DeskKind;
import io.tallystick.program.console.ConsolePage;
import io.tallystick.program.ledger.Ledger;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;

/** Opens the pages of {@code fx serve} without a port, for tests outside this package. */
public final class PagesOfDesk {
  private PagesOfDesk() {}

  public static List<ConsolePage> open(Ledger ledger, Path folder, InstantSource clock) {
    DeskFolder place = new DeskFolder(folder);
    DeskBank bank = new DeskBank(new DeskOfFolder(place, clock));
    return new FxPages(ledger, () -> ledger, bank, place, clock).all(DeskKind.CLUB);
  }
}
