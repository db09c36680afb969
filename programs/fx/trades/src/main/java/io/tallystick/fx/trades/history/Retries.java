package io.tallystick.fx.trades.history;

import io.tallystick.client.RowResult;
import io.tallystick.fx.trades.error.DeskError;
import io.tallystick.fx.trades.ledger.Refusals;
import io.tallystick.program.ledger.KeyedIds;

/**
 * Limits the retries of a step and counts the attempts whose ids were burnt. One instance per
 * command.
 */
public final class Retries {

  private static final int TRIES_MAX = 100;

  private final String what;
  private int tries;
  private int attempt;

  /**
   * The retries of one command.
   *
   * @param what the refused action, such as {@code pay-out}
   */
  public Retries(String what) {
    this.what = what;
  }

  /** Attempt number for the ids of the next try, from 0. */
  public int attempt() {
    return attempt;
  }

  /** Returns if the step can be retried; throws its refusal if a retry cannot succeed. */
  public void after(StepResult result) {
    tries++;
    if (result.kind() == StepResult.Kind.REFUSED) {
      RowResult refusal = result.refusal();
      if (!refusal.isBurnt() || tries == TRIES_MAX) {
        throw Refusals.error(what, refusal);
      }
      attempt = KeyedIds.nextAttempt(refusal, attempt);
    } else if (tries == TRIES_MAX) {
      throw DeskError.DESK_BUSY.error(
          "other desks were first in the last " + TRIES_MAX + " attempts: run the command again");
    }
  }
}
