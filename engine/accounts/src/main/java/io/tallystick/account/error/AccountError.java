package io.tallystick.account.error;

import static io.tallystick.base.ErrorKind.CONFLICT;
import static io.tallystick.base.ErrorKind.FORBIDDEN;
import static io.tallystick.base.ErrorKind.NOT_FOUND;
import static io.tallystick.base.ErrorKind.TOO_MANY;
import static io.tallystick.base.ErrorKind.UNAVAILABLE;
import static io.tallystick.base.ErrorKind.UNPROCESSABLE;

import io.tallystick.base.ErrorCode;
import io.tallystick.base.ErrorKind;

/** The errors of account actors, policies and approvals. */
public enum AccountError implements ErrorCode {
  ACCOUNT_BUSY(
      TOO_MANY,
      "Too many requests are in flight for one guarded account. Send more rows in each request,"
          + " slow down, or raise [the limit](settings.md)."),
  ACCOUNT_NOT_GUARDED(
      UNPROCESSABLE,
      "The account was created without the flag `guarded`, so it has no policy. See [guarded"
          + " accounts](../operate/security/approvals.md)."),
  ACCOUNTS_BUSY(
      TOO_MANY, "The node has reached its limit on requests to account actors. Slow down."),
  ALREADY_APPROVED(FORBIDDEN, "This person's approval already counts. No action is required."),
  APPROVAL_EXPIRED(
      FORBIDDEN,
      "The request has expired: submit it again with the same ids, so it cannot settle twice."
          + " A program's `serve` logs this code and [waits for a"
          + " person](../operate/security/approvals.md#request-a-programs-step-again)."),
  APPROVAL_NOT_FOUND(
      NOT_FOUND,
      "No request with this id awaits approval, or this key may not read it. It may have settled"
          + " already."),
  APPROVAL_SIGNATURE_INVALID(
      FORBIDDEN,
      "The approval's signature does not match the key and the statement. Sign with a valid key"
          + " that the policy lists."),
  APPROVALS_WAITING(
      TOO_MANY, "The guarded account has reached its limit on requests that await approval."),
  APPROVER_IS_MAKER(
      FORBIDDEN, "The submitter of a request cannot approve it. Another listed approver must."),
  APPROVER_KEY_INVALID(
      FORBIDDEN,
      "The approver's key is unknown, is not valid, or lacks the role `approve`. Use a valid key"
          + " that the policy lists."),
  APPROVERS_GONE(
      UNPROCESSABLE,
      "Too few approvers have a valid key, not counting a transfer's submitter. Set a policy"
          + " with other approvers: see [guarded accounts](../operate/security/approvals.md)."),
  CHAIN_NEEDS_APPROVALS(
      UNPROCESSABLE,
      "The policy of a guarded account requires approvals before the chain can settle."),
  CHAIN_UNDER_WAY(
      TOO_MANY,
      "The same chain is already in progress, and may settle. Retry with the same ids to get"
          + " its outcome."),
  CHAINS_BUSY(
      TOO_MANY,
      "The node has reached its limit on chains that wait for guarded accounts. Slow down."),
  DECLINE_TOO_LATE(
      CONFLICT, "The request already had all its approvals. Read the transfer for its result."),
  POLICY_LOST(
      UNPROCESSABLE,
      "The journal lacks the account's current policy, so an operator must set it again. See"
          + " [guarded accounts](../operate/security/approvals.md)."),
  POLICY_MISSING(
      UNPROCESSABLE, "A chain debits a guarded account whose policy was never set or is lost."),
  POLICY_SUPERSEDED(
      UNAVAILABLE,
      "The account was claimed with another policy while its actor was starting. Try again."),
  REQUEST_DECLINED(
      UNPROCESSABLE,
      "An approver declined the request: see [guarded accounts](../operate/security/approvals.md). A"
          + " new one requires new ids or a different proposed policy; for a reversal, abandon this"
          + " attempt."),

  SUBMITTER_NOT_AUTHORISED(
      FORBIDDEN,
      "The key is missing, no longer valid, or lacks permission, so nothing took effect. If"
          + " it is the key that proposed a policy, propose the policy again with another key."),
  VERSION_CONFLICT(
      UNPROCESSABLE,
      "The policy or the cluster's membership has changed since the version in the request. Read"
          + " it again; for policies, see [guarded accounts](../operate/security/approvals.md).");

  private final ErrorKind kind;
  private final String meaning;

  AccountError(ErrorKind kind, String meaning) {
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
