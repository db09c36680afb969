package io.tallystick.nostro.match;

/**
 * How a statement's lines are stored.
 *
 * @param digest equal only for exact copies
 * @param reports number of lines and of their details
 * @param entries key of the stored text that has the bank's entries
 */
public record StatementContent(long digest, int reports, String entries) {
  /** Releases up to 0.7 stored a line only by booking it. */
  public static final StatementContent NONE = new StatementContent(0, 0, "");
}
