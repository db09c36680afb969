package io.tallystick.program.error;

import static io.tallystick.base.ErrorKind.CONFLICT;
import static io.tallystick.base.ErrorKind.FORBIDDEN;
import static io.tallystick.base.ErrorKind.INTERNAL;
import static io.tallystick.base.ErrorKind.INVALID;
import static io.tallystick.base.ErrorKind.NOT_FOUND;
import static io.tallystick.base.ErrorKind.OUTCOME_UNKNOWN;
import static io.tallystick.base.ErrorKind.TOO_LARGE;
import static io.tallystick.base.ErrorKind.UNAUTHENTICATED;
import static io.tallystick.base.ErrorKind.UNAVAILABLE;
import static io.tallystick.base.ErrorKind.UNPROCESSABLE;
import static io.tallystick.base.ErrorKind.UNSUPPORTED;

import io.tallystick.base.ErrorCode;
import io.tallystick.base.ErrorKind;

/** The errors and alarms that the programs share. */
public enum ProgramError implements ErrorCode {
  ACCOUNT_CLOSED(UNPROCESSABLE, "A hold has closed an account that the step uses."),
  ACCOUNT_REFUSED(UNPROCESSABLE, "The ledger refused to open one of the program's accounts."),
  ACTION_STOPPED(
      FORBIDDEN, "A step in the console was stopped before all its requests were signed."),
  ACTION_UNKNOWN(NOT_FOUND, "The console asked about a step that the server no longer runs."),
  ADDRESS_MALFORMED(INVALID, "The URL of a console page cannot be decoded."),
  APPROVALS_WAITING(
      ErrorKind.TOO_MANY,
      "Too many requests wait for a second person. Approve or decline some, and repeat the step. A server repeats its own."),
  APPROVAL_EXPIRED(
      UNPROCESSABLE, "A request for a second person's approval expired before anyone approved it."),
  APPROVAL_OUTDATED(
      UNPROCESSABLE, "The tables or the trade changed between a request and its approval."),
  APPROVED_NOT_DONE(
      UNPROCESSABLE,
      "Alarm: the server could not [carry out an approved request](../operate/security/import-approval.md#if-the-server-cannot-carry-it-out)."),
  APPROVERS_UNKNOWN(
      UNPROCESSABLE,
      "The account `control` has no policy, so the program cannot tell who approves its steps."),
  BANK_SHORT(UNPROCESSABLE, "A bank has a negative balance that it has not paid in on time."),
  BANK_SUSPENDED(
      UNPROCESSABLE, "The bank is suspended at the currency desk, so it is paid nothing."),
  BODY_TOO_LARGE(TOO_LARGE, "A request to the console is too large."),
  BOOKED_OUTPUT_LOST(
      OUTCOME_UNKNOWN,
      "**Transfers are booked**, but the command could not print its result: see [exit code"
          + " 10](exit-codes.md#commands)."),
  BOOKED_UNFINISHED(
      OUTCOME_UNKNOWN,
      "**Transfers are booked**, but a later step of the command failed: see [exit code"
          + " 10](exit-codes.md#commands)."),
  CALENDAR_MALFORMED(INVALID, "A line of a holiday calendar is invalid."),
  CALENDAR_MISSING(
      UNPROCESSABLE,
      "A tenor cannot be turned into a value date, because no holiday calendar covers the"
          + " currency on that day."),
  CANNOT_TAKE_OVER(
      UNAVAILABLE,
      "This [standby](../operate/standby.md#faults) is not ready, because it could not take the lease."
          + " Its log has the reason."),
  CONSOLE_EXPOSED(
      INVALID, "The console would be reachable from other machines without TLS or signatures."),
  CONTENT_TYPE_UNSUPPORTED(UNSUPPORTED, "A POST to the console is not `application/json`."),
  CONTROL_POLICY_OUTDATED(
      UNPROCESSABLE,
      "Alarm: the policy of `control` lists an approver's key that was rotated or revoked, or has expired."),
  CONTROL_POLICY_UNPROTECTED(
      UNPROCESSABLE, "Alarm: one person could switch off the approvals of `control`."),
  CONTROL_POLICY_UNSAFE(
      UNPROCESSABLE,
      "The policy of `control` would let a step pass without its approvers: [correct"
          + " it](../operate/security/approvals.md#set-up-approval-for-cards-fx-and-the-queue)."),
  CURRENCY_UNKNOWN(
      UNPROCESSABLE, "The currency is not in the tables, or not among the member's currencies."),
  DEMO_REFUSED(
      UNPROCESSABLE,
      "The ledger has more than demonstrations' data, or does not suit this demonstration. Run it without `--url` and `--data`."),
  DIGEST_MISSING(INTERNAL, "This Java runtime has no SHA-256."),
  FIELD_INVALID(
      INVALID, "A field in a dialog of the console has an invalid value, or needs a confirmation."),
  FIELD_MISSING(INVALID, "A required field of a message or scenario is missing."),
  FILE_NOT_FOUND(
      INVALID,
      "No clearing file with this member and sequence number was accepted, or an input file does"
          + " not exist."),
  FILE_NOT_REGULAR(INVALID, "A member's folder contains something other than a plain file."),
  FILE_TOO_LARGE(INVALID, "The file is above the size limit, or does not fit into the heap."),
  FILES_NOT_WRITTEN(
      UNAVAILABLE,
      "**Transfers are booked**, but the result files could not be written: see [exit code"
          + " 10](exit-codes.md#commands)."),
  FOLDER_DIFFERS(
      CONFLICT,
      "A [standby](../operate/standby.md#faults) does not see the folder of the active server, or"
          + " a command would write an order outside [the program's"
          + " folder](../banks/payment-orders.md#the-folder-of-orders)."),
  FOLDER_OF_DRILL(
      CONFLICT,
      "A command against [a drill](../operate/backup.md#rehearse-a-restore) names a live folder, or"
          + " one against the live ledger names a drill's folder."),
  FOLDER_WITHIN_NODE(
      CONFLICT,
      "The program's folder is within a node's data folder, and its user cannot [record"
          + " pay-outs](../banks/payment-orders.md#an-old-copy-of-the-ledger) beside that folder."),
  FUNDS_MISSING(UNPROCESSABLE, "The pay-out is more than the member may take out."),
  HOST_REFUSED(FORBIDDEN, "The console was opened under a host name that it does not serve."),
  INTERNAL_ERROR(
      INTERNAL, "The console's server failed unexpectedly. The response names the exception."),
  JSON_MALFORMED(
      INVALID, "A scenario file, or a request to the console, is not the expected JSON."),
  LEASE_LOST(
      UNAVAILABLE,
      "A [standby](../operate/standby.md) has taken over, and repeats the work. No action is"
          + " required."),
  LEDGER_OUTDATED(
      CONFLICT,
      "Pay-outs have stopped, because the node runs on [an old"
          + " copy](../banks/payment-orders.md#an-old-copy-of-the-ledger) that lacks a pay-out."),
  LEDGER_RESTORED(
      CONFLICT,
      "The ledger was [recovered](../banks/payment-orders.md#after-a-recovery) while the program"
          + " was running."),
  LEDGER_UNAVAILABLE(
      UNAVAILABLE,
      "The program is not ready, because the ledger has not answered its health check."),
  LEDGER_UNREACHABLE(UNAVAILABLE, "The console's server cannot reach the ledger."),
  MEMBER_OWES(
      UNPROCESSABLE, "The member has a debt, and is paid nothing until it has paid that in."),
  MEMBER_UNKNOWN(NOT_FOUND, "The code or BIC belongs to no member in the table `members`."),
  METHOD_NOT_ALLOWED(UNSUPPORTED, "The console does not accept this HTTP method at this path."),
  NOTHING_FOREIGN(NOT_FOUND, "The account has nothing to put into quarantine."),
  ORDER_AMBIGUOUS(CONFLICT, "The reference fits more than one pay-out or payment order."),
  ORDER_NOT_FOUND(NOT_FOUND, "No payment order in the required state has this name."),
  ORDER_RETURNED(
      CONFLICT, "The payment with this reference came back. A new payment needs a new reference."),
  ORDER_UNREADABLE(
      INTERNAL, "The ledger holds a payment order whose note this release cannot read."),
  ORDER_WITHDRAWN(CONFLICT, "The pay-out with this reference was withdrawn."),
  ORIGIN_REFUSED(FORBIDDEN, "A page of another web site sent a request to the console."),
  OUT_OF_MEMORY(
      INTERNAL,
      "The command ran out of heap. Raise `-Xmx` in `TALLYSTICK_JAVA_OPTS`, and run it again;"
          + " nothing is booked twice."),
  PARTICIPANT_NOT_FOUND(
      FORBIDDEN, "The program's key belongs to no participant that the ledger shows."),
  PARTICIPANT_NOT_YOURS(
      UNAUTHENTICATED, "The reader's key belongs to another participant than the program's."),
  PATH_UNKNOWN(NOT_FOUND, "The console has no such page or record."),
  PAY_OUT_UNDECIDED(
      UNPROCESSABLE,
      "After [a recovery](../banks/payment-orders.md#after-a-recovery), a person must first"
          + " decide whether the bank has made a payment."),
  PAY_OUTS_HELD(
      CONFLICT,
      "Pay-outs are stopped since [a recovery](../banks/payment-orders.md#after-a-recovery) of"
          + " the ledger."),
  POSSIBLE_DUPLICATE(
      UNPROCESSABLE,
      "The bank's entry may be booked already, as a manual pay-in, an order, a draw or a notice. Or"
          + " a manual pay-out [equals another](../banks/payment-orders.md#equal-pay-outs)."),
  READ_TIMED_OUT(UNAVAILABLE, "A console page could not be read from the ledger in time."),
  REFERENCE_USED(CONFLICT, "The reference already belongs to a payment with other values."),
  REFUSED_TOO_OFTEN(UNPROCESSABLE, "The step has used up all its attempts."),
  REQUEST_DECLINED(UNPROCESSABLE, "The second person declined the request."),
  ROLE_MISSING(FORBIDDEN, "The reader's key lacks the role to read the program's pages."),
  ROW_REPEATED(INVALID, "Two rows of a table describe the same thing."),
  SERVER_ENDED(UNAVAILABLE, "The demonstration's own node ended unexpectedly."),
  SERVER_NOT_STARTED(UNAVAILABLE, "The demonstration's own node did not start."),
  SIGNATURE_MISSING(UNAUTHENTICATED, "A request for the program's pages is not signed."),
  TABLE_COLUMN_UNKNOWN(INVALID, "A file has a column that its table does not have."),
  TABLE_EMPTY(INVALID, "A table that must have rows has none."),
  TABLE_NOT_LOADED(NOT_FOUND, "The ledger has no version of this table."),
  TABLE_TOO_LARGE(INVALID, "A table in the console has too many rows to download."),
  TABLES_MISSING(UNPROCESSABLE, "The program's tables have not been loaded yet."),
  TASK_BUSY(
      CONFLICT, "The console is already running a step of this task, or too many other steps."),
  TASK_CHANGED(CONFLICT, "The task in the console is no longer as the page showed it."),
  TRANSFER_REFUSED(
      UNPROCESSABLE,
      "The ledger refused a transfer of the step, and the message has its"
          + " [result](errors.md#results-of-transfers). For `authorisation_required`, run `policy"
          + " set control`."),
  VALUE_INVALID(
      INVALID,
      "A field of a trade has an invalid value. The message names the field and the rule.");

  private final ErrorKind kind;
  private final String meaning;

  ProgramError(ErrorKind kind, String meaning) {
    this.kind = kind;
    this.meaning = meaning;
  }

  @Override
  public ErrorKind kind() {
    return kind;
  }

  @Override
  public String meaning() {
    return meaning;
  }
}
