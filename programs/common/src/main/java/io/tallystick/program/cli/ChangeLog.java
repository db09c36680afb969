package io.tallystick.program.cli;

import io.tallystick.program.approval.ApprovedChanges;
import io.tallystick.program.error.ProgramError;
import io.tallystick.program.event.ImportRequested;

/** Logs what a server makes of approved requests. */
public record ChangeLog(ServerLog log) implements ApprovedChanges.Results {
  @Override
  public void done(ImportRequested request) {
    log.log(
        "approved and carried out: " + request.title(),
        log.event("carried_out").put("request", request.title()));
  }

  @Override
  public void dropped(ImportRequested request, String reason) {
    String text = "approved, but not carried out: " + request.title() + ": " + reason;
    log.alarm("alarm: " + text, ProgramError.APPROVED_NOT_DONE.code(), text);
  }
}
