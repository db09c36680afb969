package io.tallystick.load.driver;

/** One transfer from a source to a writer. The object is reused for every row. */
final class Row {
  long idHigh;
  long idLow;
  long debitAccount;
  long creditAccount;
  long amount;
  long pendingHigh;
  long pendingLow;
  int flags;

  /** For an escrow; otherwise 0. */
  long agentAccount;

  int timeoutSeconds;
}
