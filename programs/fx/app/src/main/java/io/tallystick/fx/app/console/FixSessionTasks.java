package io.tallystick.fx.app.console;

import io.tallystick.fx.trades.event.SessionEvent.Compared;
import io.tallystick.fx.trades.event.SessionEvent.Gap;
import io.tallystick.fx.trades.event.SessionEvent.Stopped;
import io.tallystick.fx.trades.history.SessionStatus;
import io.tallystick.fx.trades.ledger.Code;
import io.tallystick.fx.trades.load.FixSession;
import io.tallystick.fx.trades.load.TableFiles;
import io.tallystick.program.console.Task;
import io.tallystick.program.console.Tone;
import io.tallystick.program.console.action.Action;
import io.tallystick.program.console.action.Field;
import io.tallystick.program.console.action.Term;
import java.util.ArrayList;
import java.util.List;

/** The tasks of FIX sessions. */
public final class FixSessionTasks {
  private final DeskDay day;
  private final DeskActions actions;

  public FixSessionTasks(DeskDay day, DeskActions actions) {
    this.day = day;
    this.actions = actions;
  }

  public List<Task> all() {
    List<Task> tasks = new ArrayList<>();
    for (SessionStatus status : day.desk().sessionTasks().open().values()) {
      status.stop().filter(stop -> isInTable(stop.session())).map(this::task).ifPresent(tasks::add);
      status.gap().map(this::task).ifPresent(tasks::add);
    }
    day.rules().fixSessions().stream()
        .filter(session -> !session.unstated().isEmpty())
        .map(FixSessionTasks::incomplete)
        .forEach(tasks::add);
    return tasks;
  }

  private static Task incomplete(FixSession session) {
    return new Task(
            Tone.WARN,
            "Complete the row of FIX session " + session.label(),
            String.join(". ", session.unstated())
                + ". The session keeps running. If its venue counts in millions, check the trades that it has captured.")
        .command("Export the table with", DeskActions.fx("table", "show", TableFiles.FIX_SESSIONS))
        .command(
            "Complete it, and load its folder with", DeskActions.fx("table", "import", "tables"));
  }

  private boolean isInTable(String label) {
    return day.rules().fixSessions().stream()
        .anyMatch(session -> session.connectsOut() && session.label().equals(label));
  }

  private Task task(Stopped stop) {
    boolean isOurs = stop.cause() == Stopped.Cause.OURS_TOO_LOW;
    boolean needsNextOut = isOurs || stop.cause() == Stopped.Cause.OURS_TOO_HIGH;
    Field nextIn =
        Field.text("next_in", "Next number from the venue", isOurs ? "" : "1").as("--next-in");
    Field nextOut =
        Field.text(
                "next_out",
                "Next number from the desk",
                needsNextOut && stop.expected() > 0 ? Integer.toString(stop.expected()) : "")
            .as("--next-out");
    Action set =
        new Action(
                "Set the numbers of " + stop.session(),
                "The desk logs on, and requests what it has missed. No fill is captured twice.",
                DeskActions.fx("session", "set", stop.session()))
            .asks(isOurs ? nextIn.optional() : nextIn)
            .asks(needsNextOut ? nextOut : nextOut.optional())
            .concerns(stop.session())
            .books(Term.marker(Code.SESSION, "set " + stop.session() + ' ', ""));
    return new Task(
            Tone.BAD,
            "FIX session " + stop.session() + " has stopped",
            "No fills have arrived since %s, because %s. If the venue resets its numbers regularly, state its hours in the table fix-sessions."
                .formatted(day.clock().text(stop.at()), stop.reason()))
        .step("Check the numbers with the venue, and continue with", actions.atDesk(set));
  }

  private Task task(Gap gap) {
    String session = gap.session();
    Action end =
        new Action(
                "End the comparison of " + session,
                "Records that you have compared the venue's trades. No trade changes.",
                DeskActions.fx("session", "set", session, "--compared-until", gap.to().toString()))
            .concerns(session)
            .books(Term.marker(Code.SESSION, new Compared(session, gap.from(), gap.to()).note()));
    return new Task(
            Tone.BAD,
            "Compare the trades of FIX session " + session + " with the venue's",
            "Fills, corrections and busts from %s to %s may be missing, after a reset, or a refused logon or subscription. Have the venue send them again, or import those that the desk lacks from a file."
                .formatted(day.clock().text(gap.from()), day.clock().text(gap.to())))
        .command("List the desk's trades with", DeskActions.fx("trade", "list"))
        .step("Once nothing is missing", actions.atDesk(end));
  }
}
