package io.tallystick.cards.app.console;

import io.tallystick.cards.clearing.booking.Admissions;
import io.tallystick.cards.scheme.event.clearing.FileReferred;
import io.tallystick.cards.scheme.window.Suspensions;
import io.tallystick.program.console.Task;
import io.tallystick.program.console.Tone;
import io.tallystick.program.console.action.Action;
import io.tallystick.program.ledger.Ledger;
import java.util.ArrayList;
import java.util.List;

/** The tasks of files whose sales a suspension has stopped. */
final class AdmissionTasks {
  /** A suspended acquirer may send hundreds of files. The next ones follow as these end. */
  private static final int TASKS_MAX = 5;

  private final ClearingDay day;
  private final Admissions admissions;

  AdmissionTasks(ClearingDay day) {
    this.day = day;
    this.admissions = new Admissions(day.ledger());
  }

  /**
   * Those of the recent files that are neither admitted nor declined. Without a suspension, sales
   * require no admission.
   */
  List<Task> open() {
    List<FileReferred> files = referred(new FilePages(day).recent());
    List<Task> tasks = new ArrayList<>();
    if (files.isEmpty()
        || Suspensions.at(day.ledger(), day.tables().members().keySet(), Ledger.NOW).isEmpty()) {
      return tasks;
    }
    for (int at = 0; at < files.size() && tasks.size() < TASKS_MAX; at++) {
      Admissions.State state = admissions.state(files.get(at));
      if (state == Admissions.State.OPEN || state == Admissions.State.WAITING) {
        tasks.add(task(files.get(at), state));
      }
    }
    return tasks;
  }

  /** For a file's own page, at any age and in any state. */
  List<Task> of(AcceptedFile file) {
    return referred(List.of(file)).stream().map(one -> task(one, admissions.state(one))).toList();
  }

  private List<FileReferred> referred(List<AcceptedFile> files) {
    return admissions.referred(
        files.stream().filter(file -> file.rejected() > 0).map(AcceptedFile::name).toList());
  }

  private static Task task(FileReferred file, Admissions.State state) {
    String remedy =
        switch (state) {
          case OPEN, WAITING ->
              "If two people admit them, " + file.member() + " can send them again.";
          case DECLINED -> "Their admission was declined.";
          case ADMITTED -> "They were admitted, for " + file.member() + " to send again.";
        };
    Task task =
        new Task(
                state == Admissions.State.OPEN ? Tone.WARN : Tone.INFO,
                "Sales in file " + file.name() + " were rejected",
                file.text() + ' ' + remedy)
            .see(Links.file(file.name()));
    Action admit =
        new Action(
                "Admit the sales",
                file.admissionText(),
                List.of("cards", "file", "admit", file.name()))
            .concerns("file " + file.name())
            .previewed()
            .drastic();
    return switch (state) {
      case OPEN, DECLINED -> task.step("If the network accepts the risk", admit);
      case WAITING -> task.awaitsApproval("Their admission");
      case ADMITTED -> task;
    };
  }
}
