package io.tallystick.nostro.match;

import java.time.LocalDate;
import java.util.List;

/**
 * A page that waits for its other pages, or a statement that a release up to 0.7 did not book.
 *
 * @param key identifies the statement or page by its content
 * @param kind {@link ItemKind#CONFLICT} or {@link ItemKind#INCOMPLETE}
 * @param amount minor units by which its closing balance differs from the booked one
 * @param rivals numbers of the statements that it replaces if operators accept it
 */
public record Dispute(
    String key, ItemKind kind, LocalDate day, long amount, String what, List<Integer> rivals) {

  /** How a dispute has ended. The names are stored. */
  public enum End {
    DISMISSED,
    /** Operators have decided that it is booked when it is loaded again. */
    ACCEPTED,
    BOOKED,
    /** A booking day changes. Of a decision and a load that have read the same books, one fails. */
    CHANGED
  }
}
