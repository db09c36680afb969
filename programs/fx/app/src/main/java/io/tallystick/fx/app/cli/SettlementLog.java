package io.tallystick.fx.app.cli;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tallystick.fx.club.report.WaitingView;
import io.tallystick.fx.club.settle.SettlementRun;
import io.tallystick.program.cli.ServerLog;

/** Logs a club's settlement runs, except those that change nothing. */
final class SettlementLog {
  private final ServerLog log;
  private String lastLogged = "";

  SettlementLog(ServerLog log) {
    this.log = log;
  }

  void log(SettlementRun run, WaitingView view) {

    String text = view.text(run);
    if (!run.settled().isEmpty() || !text.equals(lastLogged)) {
      ObjectNode event =
          log.event("settlement")
              .put("settled", run.settled().size())
              .put("waiting", run.waiting().size());
      WaitingView.byBank(run.waiting()).forEach(event.putObject("waiting_for")::put);
      log.log(text, event);
    }
    lastLogged = text;
  }
}
