package io.tallystick.fx.app.console.club;

import io.tallystick.program.console.Cell;
import io.tallystick.program.console.Task;
import io.tallystick.program.console.Tone;

/** Takes the place of the closes between a recovery and {@code pay-out resume}. */
final class RecoveryTask {
  private RecoveryTask() {}

  static Task of(ClubDay day, ClubActions actions) {
    int late = day.desk().book().unadmitted().matched().size();
    Task task =
        new Task(
            Tone.WARN,
            late == 0
                ? "Banks can resend the trades that the recovery has lost"
                : Cell.counted(late, "resent trade") + " to admit",
            "Until pay-outs resume, value dates stay open, and two people can admit trades that arrive after their cut-off. Those that are not admitted then expire.");
    if (!day.desk().lateTrades().awaitingApproval().isEmpty()) {
      return task.awaitsApproval("An admission");
    }
    if (late == 0) {
      return task;
    }
    String effect = "Lets trades settle that arrived after their cut-off, following a recovery.";
    return task.step(
        "If the desk had acknowledged them before the recovery",
        actions.atDesk("Admit the trades", effect, "trade", "admit").previewed());
  }
}
