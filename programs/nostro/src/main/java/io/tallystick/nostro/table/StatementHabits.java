package io.tallystick.nostro.table;

import java.time.LocalTime;
import java.util.Optional;

/**
 * What a nostro account's row declares about its bank's statements.
 *
 * @param skipsNumbers whether a skipped number is no sign of a missing statement
 * @param skipsDays whether the bank sends no statement for a day without entries
 * @param due by when each business day's statement arrives on the next business day, in the
 *     account's time zone; empty if no schedule is declared
 */
public record StatementHabits(
    Coverage coverage, boolean skipsNumbers, boolean skipsDays, Optional<LocalTime> due) {
  public static final StatementHabits UNDECLARED =
      new StatementHabits(Coverage.UNKNOWN, false, false, Optional.empty());

  /** How the statements of one day relate to each other. */
  public enum Coverage {
    UNKNOWN,
    /** Each has only the entries since the previous one. */
    SEPARATE,
    /** Each repeats the earlier ones. */
    CUMULATIVE
  }
}
