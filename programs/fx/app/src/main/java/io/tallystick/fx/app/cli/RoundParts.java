package io.tallystick.fx.app.cli;

import io.tallystick.program.cli.Attempts;
import io.tallystick.program.cli.ServerLog;
import java.util.HashMap;
import java.util.Map;

/**
 * Runs the parts of a server's round, so that a failing one does not stop the rest. It outlasts the
 * desks of the server: a failure shows in the metrics until the same part succeeds, whatever the
 * tables are by then.
 */
final class RoundParts {
  private final ServerLog log;
  private final Map<String, Attempts> byName = new HashMap<>();
  private Attempts.Work current;

  RoundParts(ServerLog log) {
    this.log = log;
  }

  void run(String name, Attempts.Work work) {
    current = work;
    byName.computeIfAbsent(name, any -> Attempts.part(() -> current.run(), log)).run();
  }
}
