package io.tallystick.account;

import io.tallystick.base.TallystickException;
import io.tallystick.cluster.wire.WireErrors;
import io.tallystick.settlement.Outcome;

/** Receives the response to a command. Called once, by any thread. */
public interface AccountReply {
  /** The body was settled. */
  void settled(Outcome outcome);

  /**
   * A document about the account.
   *
   * @param waits whether the request is waiting for approvals
   * @param json a JSON object in UTF-8
   */
  void document(boolean waits, byte[] json);

  /** Rows of a chain were granted. */
  void granted(AccountAnswer.Granted granted);

  /** The command failed; the error's kind shows whether a body may have entered. */
  void failed(TallystickException problem);

  /** Passes on the engine's outcome, or its failure if that is not null. */
  default void ended(Outcome outcome, Throwable failure) {
    if (failure == null) {
      settled(outcome);
    } else {
      failed(WireErrors.ofEngine(failure));
    }
  }
}
