package io.tallystick.program.cli;

import io.tallystick.program.ledger.PaymentOutcome;
import picocli.CommandLine.Option;

/** The option of every command whose effect may wait for a second person's approval. */
public final class WaitingOption {
  /** Exit code with this option if an approval is pending. */
  public static final int WAITING = 4;

  @Option(
      names = "--fail-if-waiting",
      description = "Exit with 4 if a second person has to approve (otherwise 0).")
  boolean isFailure;

  /**
   * The exit code of a command that was not refused.
   *
   * @param isWaiting whether any requested transfer waits for approval
   */
  public int exitCode(boolean isWaiting) {
    return isWaiting && isFailure ? WAITING : LedgerCommand.DONE;
  }

  /** The exit code of a payment. */
  public int exitCode(PaymentOutcome outcome) {
    return exitCode(outcome == PaymentOutcome.WAITING);
  }
}
