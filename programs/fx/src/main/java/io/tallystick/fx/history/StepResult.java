package io.tallystick.fx.history;

import io.tallystick.client.RowResult;

/**
 * Result of a step.
 *
 * @param row the refused row, from 0, not counting the step's own; {@link #NO_ROW} if none
 * @param refusal its result, or null
 */
public record StepResult(Kind kind, int row, RowResult refusal) {
  /** No row was refused. */
  public static final int NO_ROW = -1;

  static final StepResult DONE = new StepResult(Kind.DONE, NO_ROW, null);
  static final StepResult TURN_TAKEN = new StepResult(Kind.TURN_TAKEN, NO_ROW, null);

  /** Kinds of outcomes. */
  public enum Kind {
    /** All rows are settled. */
    DONE,
    /** Another desk took this step number; nothing has moved. */
    TURN_TAKEN,
    /** A row was refused; nothing has moved. */
    REFUSED
  }

  static StepResult refused(int row, RowResult refusal) {
    return new StepResult(Kind.REFUSED, row, refusal);
  }
}
