package io.tallystick.nostro.table;

/**
 * How a bank's own desk treats the entries of a nostro account.
 *
 * @param isShared whether the bank's other business uses the account too
 * @param statesShared false for a stored row that leaves that open
 * @param claimTolerance minor units by which a receipt may fall short and leave only a claim
 */
public record ReceiptTerms(boolean isShared, boolean statesShared, long claimTolerance) {
  public static final ReceiptTerms NONE = new ReceiptTerms(false, false, 0);
}
