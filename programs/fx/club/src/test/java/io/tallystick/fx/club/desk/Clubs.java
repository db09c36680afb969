package io.tallystick.fx.club.desk;

import io.tallystick.fx.club.defaults.DefaultHistory;
import io.tallystick.fx.trades.history.HistorySource;
import io.tallystick.fx.trades.history.SettlementBook;
import io.tallystick.fx.trades.history.SharedTail;
import io.tallystick.fx.trades.load.DeskRules;
import io.tallystick.program.ledger.Ledger;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;

/** Opens clubs on ledgers that never have another kind of desk. */
public final class Clubs {
  private Clubs() {}

  public static List<SettlementBook> books() {
    return List.of(new DefaultHistory());
  }

  public static ClubDesk open(Ledger ledger, DeskRules rules, Path snapshot, InstantSource clock) {
    return open(ledger, rules, new HistorySource(snapshot, SharedTail.none(), Clubs::books), clock);
  }

  public static ClubDesk open(
      Ledger ledger, DeskRules rules, HistorySource source, InstantSource clock) {
    return ClubDesk.open(ledger, rules, source, clock);
  }
}
