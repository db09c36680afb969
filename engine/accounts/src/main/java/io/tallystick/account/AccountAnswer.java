package io.tallystick.account;

import io.tallystick.settlement.Outcome;

/**
 * The response to a command: the outcome of a body, a document about the account, or a grant.
 *
 * @param outcome null for a document or a grant
 * @param document a JSON object in UTF-8; null if there is none
 * @param waits whether the request is waiting for approvals
 * @param granted null if there is no grant
 */
public record AccountAnswer(Outcome outcome, byte[] document, boolean waits, Granted granted) {
  /**
   * A grant for the rows of a chain that debit an account.
   *
   * @param incarnation of the granting actor, to be attached to each of those rows
   * @param digest SHA-256 of the rows that the actor was shown, in order
   */
  public record Granted(long incarnation, byte[] digest) {}

  /** The response for a settled body. */
  public static AccountAnswer settled(Outcome outcome) {
    return new AccountAnswer(outcome, null, false, null);
  }

  /** A document about the account. */
  public static AccountAnswer document(boolean waits, byte[] json) {
    return new AccountAnswer(null, json, waits, null);
  }

  public static AccountAnswer granted(Granted granted) {
    return new AccountAnswer(null, null, false, granted);
  }
}
