package io.tallystick.settlement;

/**
 * Results of a settled body, one per row, in order. Settled means ordered, fsynced by a majority,
 * and applied.
 *
 * @param height the batch that contains the body
 * @param results result numbers ({@code TransferResult}, {@code AccountResult} or {@code
 *     LedgerResult}, depending on the body)
 * @param timestamps nanoseconds since 1970, one per row; of the existing record if the result is
 *     {@code exists}
 * @param firstResults for rows with {@code id_already_failed} the first result, otherwise 0; null
 *     if there are no such rows
 * @param firstTimestamps timestamps of those first results; null if there are no such rows
 * @param amounts amounts moved or held, for posts and balancing transfers that were created or
 *     exist; otherwise {@link #NO_AMOUNT}; null if there are none
 * @param balances null unless requested; then 8 numbers per row: the debit account's debits
 *     pending, debits posted, credits pending and credits posted, then the credit account's; all
 *     {@link #NO_BALANCE} if the row was not created, and four of them for another participant's
 *     account
 * @param times null if they are unknown, as for an outcome that was looked up
 */
public record Outcome(
    long height,
    int[] results,
    long[] timestamps,
    int[] firstResults,
    long[] firstTimestamps,
    long[] amounts,
    long[] balances,
    StageTimes times) {
  /** No amount is reported. */
  public static final long NO_AMOUNT = -1;

  /** An outcome without times. */
  public Outcome(
      long height,
      int[] results,
      long[] timestamps,
      int[] firstResults,
      long[] firstTimestamps,
      long[] amounts,
      long[] balances) {
    this(height, results, timestamps, firstResults, firstTimestamps, amounts, balances, null);
  }

  /** An outcome whose amounts equal the requested ones. */
  public Outcome(
      long height,
      int[] results,
      long[] timestamps,
      int[] firstResults,
      long[] firstTimestamps,
      long[] balances) {
    this(height, results, timestamps, firstResults, firstTimestamps, null, balances);
  }

  /** No balance is reported. */
  public static final long NO_BALANCE = -1;

  /** A copy with other times; null for the plain layout, which has none. */
  public Outcome withTimes(StageTimes other) {
    return new Outcome(
        height, results, timestamps, firstResults, firstTimestamps, amounts, balances, other);
  }
}
