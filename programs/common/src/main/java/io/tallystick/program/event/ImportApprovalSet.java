package io.tallystick.program.event;

import io.tallystick.program.ledger.Codes;
import io.tallystick.program.ledger.TransferRow;

/** Releases 0.7 and 0.8 turned the approval of imports on, or off. It has no effect. */
public record ImportApprovalSet(boolean isRequired) implements Event {
  private static final String ON = "import approval on";
  private static final String OFF = "import approval off";

  public static ImportApprovalSet of(TransferRow row) {
    return new ImportApprovalSet(row.note().equals(ON));
  }

  @Override
  public int code() {
    return Codes.IMPORT_APPROVAL;
  }

  @Override
  public String note() {
    return isRequired ? ON : OFF;
  }

  @Override
  public String text() {
    return isRequired
        ? "Changed tables and imported files now need a second person."
        : "Turn import approval off. One person can then change tables, and import files in the name of a member or a bank.";
  }
}
