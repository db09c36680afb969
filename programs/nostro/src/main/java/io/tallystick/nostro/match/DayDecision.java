package io.tallystick.nostro.match;

import java.time.LocalDate;
import java.util.List;

/**
 * What two people have decided about a booking day. It lists the lines that it books and reverses,
 * so that it does exactly what its approver has read.
 *
 * @param seen number of the last statement that was stored by then
 */
public record DayDecision(LocalDate day, int seen, List<Step> steps) {
  /** The names are stored. */
  public enum Effect {
    /** The statement is one of those that make up the day. */
    NAME,
    BOOK,
    REVERSE,
    /** The payments stay booked, and become open items. */
    DROP
  }

  /** Applies to the lines of a statement from one position up to, but not including, another. */
  public record Step(Effect effect, int statement, int from, int to) {}

  boolean names(DayPart part) {
    return steps.contains(new Step(Effect.NAME, part.statement().number(), 0, 0));
  }

  boolean hasSeen(DayPart part) {
    return part.statement().number() <= seen;
  }
}
