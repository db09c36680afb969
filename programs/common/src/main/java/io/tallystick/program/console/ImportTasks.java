package io.tallystick.program.console;

import io.tallystick.program.approval.ApprovedImports;
import io.tallystick.program.event.ImportRequested.Subject;
import io.tallystick.program.ledger.Ledger;
import java.time.Instant;
import java.util.List;
import java.util.Set;

/**
 * Reminds of approved imports. The tasks have no button, since only the requester has the files.
 */
public final class ImportTasks {
  private ImportTasks() {}

  public static List<Task> ofCards(Ledger ledger, Instant now) {
    return of(
        ledger,
        now,
        Set.of(Subject.CARD_TABLES, Subject.CARDS, Subject.CLEARING_FILE, Subject.BANK_FILE));
  }

  public static List<Task> ofFx(Ledger ledger, Instant now) {
    return of(
        ledger,
        now,
        Set.of(
            Subject.FX_TABLES,
            Subject.TRADES,
            Subject.TRADE_CHANGE,
            Subject.PAYMENTS,
            Subject.QUEUE_PAY_OUT,
            Subject.BANK_FILE));
  }

  private static List<Task> of(Ledger ledger, Instant now, Set<Subject> subjects) {
    return new ApprovedImports(ledger)
        .undone(now).stream()
            .filter(one -> subjects.contains(one.request().subject()))
            .map(ImportTasks::task)
            .toList();
  }

  private static Task task(ApprovedImports.Undone undone) {
    String title = undone.request().title();
    return undone
        .refusal()
        .map(
            reason ->
                new Task(
                    Tone.WARN,
                    "An approved request was not carried out",
                    "%s. It was refused: %s. If it is still wanted, run its command again."
                        .formatted(title, reason)))
        .orElseGet(
            () ->
                new Task(
                    Tone.WARN,
                    "An approved import is not loaded yet",
                    title + ". To load it, the requester runs the same command again."));
  }
}
