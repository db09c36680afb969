package io.tallystick.account.guard;

import io.tallystick.account.AccountAnswer;
import io.tallystick.account.AccountReply;
import io.tallystick.base.CommonError;
import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import io.tallystick.settlement.Outcome;

/**
 * The reply to a request whose event is in the journal. A 429 or 503 promises that a request had no
 * effect, so such failures become an unknown outcome.
 */
record AfterWrite(AccountReply reply) implements AccountReply {
  /** Also for a write that failed, since its event may be stored. */
  static TallystickException failure(TallystickException cause) {
    return cause.kind() == ErrorKind.UNAVAILABLE || cause.kind() == ErrorKind.TOO_MANY
        ? CommonError.OUTCOME_UNKNOWN.error(
            "The request may have taken effect; send it again. " + cause.getMessage(), cause)
        : cause;
  }

  @Override
  public void settled(Outcome outcome) {
    reply.settled(outcome);
  }

  @Override
  public void document(boolean waits, byte[] json) {
    reply.document(waits, json);
  }

  @Override
  public void granted(AccountAnswer.Granted granted) {
    reply.granted(granted);
  }

  @Override
  public void failed(TallystickException problem) {
    reply.failed(failure(problem));
  }
}
