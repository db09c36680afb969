package io.tallystick.fx.cli;

import io.tallystick.fx.desk.ClubDesk;
import io.tallystick.fx.desk.Desk;
import io.tallystick.fx.desk.DeskRules;
import io.tallystick.fx.kind.Desks;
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
