package io.tallystick.program.console;

import io.tallystick.program.approval.ApprovedImports;
import io.tallystick.program.approval.ApprovedImports.Undone;
import io.tallystick.program.console.action.Action;
import io.tallystick.program.event.ImportRequested.Subject;
import io.tallystick.program.ledger.Ledger;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** Reminds of approved imports. Those of files have no button, since the requester has the file. */
public final class ImportTasks {
  private ImportTasks() {}

  public static List<Task> ofCards(Ledger ledger, Instant now) {
    return of(
        ledger,
        now,
        Set.of(Subject.CARD_TABLES, Subject.CARDS, Subject.CLEARING_FILE, Subject.BANK_FILE),
        any -> Optional.empty());
  }

  /**
   * @param again the step that requests it again; empty if there is none
   */
  public static List<Task> ofFx(
      Ledger ledger, Instant now, Function<Undone, Optional<Action>> again) {
    return of(
        ledger,
        now,
        Set.of(
            Subject.FX_TABLES,
            Subject.TRADES,
            Subject.TRADE_CHANGE,
            Subject.PAYMENTS,
            Subject.QUEUE_PAY_OUT,
            Subject.BANK_FILE),
        again);
  }

  private static List<Task> of(
      Ledger ledger, Instant now, Set<Subject> subjects, Function<Undone, Optional<Action>> again) {
    return new ApprovedImports(ledger)
        .undone(now).stream()
            .filter(one -> subjects.contains(one.request().subject()))
            .map(one -> one.refusal().isPresent() ? dropped(one, again.apply(one)) : reminder(one))
            .toList();
  }

  private static Task dropped(Undone undone, Optional<Action> again) {
    String cause =
        "%s. It was refused: %s."
            .formatted(undone.request().title(), undone.refusal().orElseThrow());
    String remedy = again.isPresent() ? "" : " If it is still wanted, run its command again.";
    Task task = new Task(Tone.WARN, "An approved request was not carried out", cause + remedy);
    again.ifPresent(action -> task.step("If it is still wanted", action));
    return task;
  }

  private static Task reminder(Undone undone) {
    return new Task(
        Tone.WARN,
        "An approved import is not loaded yet",
        undone.request().title() + ". To load it, the requester runs the same command again.");
  }
}
