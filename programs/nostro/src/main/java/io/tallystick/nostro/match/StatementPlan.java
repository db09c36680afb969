package io.tallystick.nostro.match;

import java.util.List;
import java.util.Optional;

/**
 * The decision to book a statement, skip it as a repeat, or dispute it.
 *
 * @param lines for each line, whether another statement has it; empty unless it is to be booked
 * @param others the statements that it replaces if it is booked, or contradicts if it is not
 * @param resumed the interrupted load of this statement
 */
public record StatementPlan(
    Kind kind, List<Verdict> lines, List<Statement> others, Optional<Statement> resumed) {
  static final StatementPlan REPEAT =
      new StatementPlan(Kind.REPEAT, List.of(), List.of(), Optional.empty());

  /** It may repeat entries, but contradicts no statement in particular. */
  static final StatementPlan DOUBTFUL = conflict(List.of());

  public enum Kind {
    REPEAT,
    BOOK,
    /** It waits as an open item. */
    CONFLICT
  }

  static StatementPlan conflict(List<Statement> rivals) {
    return new StatementPlan(Kind.CONFLICT, List.of(), rivals, Optional.empty());
  }
}
