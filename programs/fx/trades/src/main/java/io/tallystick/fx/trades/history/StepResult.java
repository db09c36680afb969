package io.tallystick.fx.trades.history;

import io.tallystick.client.RowResult;

/**
 * Result of a step.
 *
 * @param row the refused row, from 0, not counting the step's own; {@link #NO_ROW} if none
 * @param refusal the result of that row, or else of the step's own
 */
public record StepResult(Kind kind, int row, RowResult refusal) {
  /** No row was refused. */
  public static final int NO_ROW = -1;

  /** Kinds of outcomes. */
  public enum Kind {
    /** All rows are settled. */
    DONE,
    /** Another desk took this step number; nothing has moved. */
    TURN_TAKEN,
    /** A row was refused; nothing has moved. */
    REFUSED
  }
}
