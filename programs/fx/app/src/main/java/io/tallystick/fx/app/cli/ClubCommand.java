package io.tallystick.fx.app.cli;

import io.tallystick.fx.app.kind.Desks;
import io.tallystick.fx.club.desk.ClubDesk;
import io.tallystick.fx.trades.desk.Desk;
import io.tallystick.fx.trades.load.DeskRules;
import java.io.IOException;

/** A command that has no meaning at a bank's own desk. */
abstract class ClubCommand extends DeskCommand {
  @Override
  final int run(Desk desk, DeskRules rules) throws IOException {
    return runAtClub(Desks.club(desk), rules);
  }

  /** Returns the exit code. */
  abstract int runAtClub(ClubDesk desk, DeskRules rules) throws IOException;
}
