package io.tallystick.account.policy;

/** A policy's decision about a debit. */
public sealed interface Verdict {
  record Allowed() implements Verdict {}

  /**
   * The debit is refused.
   *
   * @param rule stable name, such as {@code transfer_max}
   * @param why explanation with the numbers
   */
  record Refused(String rule, String why) implements Verdict {}

  /** The debit requires this number of approvals. */
  record Waits(int approvals) implements Verdict {}
}
