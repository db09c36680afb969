package io.tallystick.fx.app.kind;

import io.tallystick.fx.bilateral.book.BilateralBook;
import io.tallystick.fx.bilateral.desk.BilateralDesk;
import io.tallystick.fx.club.defaults.DefaultHistory;
import io.tallystick.fx.club.desk.ClubDesk;
import io.tallystick.fx.trades.desk.Desk;
import io.tallystick.fx.trades.desk.DeskOpener;
import io.tallystick.fx.trades.error.DeskError;
import io.tallystick.fx.trades.history.HistorySource;
import io.tallystick.fx.trades.history.SharedTail;
import io.tallystick.fx.trades.load.DeskRules;
import io.tallystick.program.ledger.Ledger;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;

/** Opens the kind of desk that the tables describe, and refuses the steps of the other kind. */
public final class Desks {
  private Desks() {}

  /** See {@link DeskOpener}. */
  public static Desk open(Ledger ledger, DeskRules rules, Path snapshot, InstantSource clock) {
    return open(ledger, rules, source(snapshot, SharedTail.none()), clock);
  }

  /** The same for one of several desks in a process. */
  public static Desk open(
      Ledger ledger, DeskRules rules, HistorySource source, InstantSource clock) {
    return DeskKind.of(rules).open(ledger, rules, source, clock);
  }

  public static HistorySource source(Path snapshot, SharedTail tail) {
    return new HistorySource(
        snapshot, tail, () -> List.of(new DefaultHistory(), new BilateralBook()));
  }

  /** Fails with {@code desk_is_bilateral}. */
  public static ClubDesk club(Desk desk) {
    if (desk instanceof ClubDesk club) {
      return club;
    }
    throw DeskError.DESK_IS_BILATERAL.error(
        "this is the own desk of %s, whose counterparties prefund nothing: see ./tallystick fx fixing --help"
            .formatted(desk.rules().tables().ownBank().orElseThrow().member()));
  }

  /** Fails with {@code desk_is_club}. */
  public static BilateralDesk own(Desk desk) {
    if (desk instanceof BilateralDesk own) {
      return own;
    }
    throw DeskError.DESK_IS_CLUB.error(
        "this desk is a club, since the table own-bank names no bank: see docs/fx/desk/settlement.md");
  }
}
