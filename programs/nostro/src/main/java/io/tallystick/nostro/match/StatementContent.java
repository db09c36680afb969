package io.tallystick.nostro.match;

/**
 * How a statement's lines are stored.
 *
 * @param digest equal only for exact copies
 * @param reports number of lines and of their details
 * @param entries key of the stored text that has the bank's entries
 * @param isSettled whether a release up to 0.8 stored it. What those booked as new stays new
 */
public record StatementContent(long digest, int reports, String entries, boolean isSettled) {
  /** Releases up to 0.7 stored a line only by booking it. */
  public static final StatementContent NONE = new StatementContent(0, 0, "", /* isSettled= */ true);
}
