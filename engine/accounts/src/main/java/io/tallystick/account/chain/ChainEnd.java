package io.tallystick.account.chain;

import io.tallystick.account.AccountAnswer;
import io.tallystick.account.AccountCommand.EndWait;
import io.tallystick.account.error.AccountError;
import io.tallystick.base.ErrorCode;
import io.tallystick.base.TallystickException;
import io.tallystick.cluster.wire.WireErrors;
import io.tallystick.protocol.Id;
import io.tallystick.protocol.TransferResult;
import io.tallystick.protocol.error.ProtocolError;
import io.tallystick.settlement.Outcome;
import java.util.Arrays;
import java.util.Optional;
import java.util.Set;

/** Decides whether a response ends a chain that was waiting for approvals. Pure. */
public final class ChainEnd {
  private static final Set<ErrorCode> REFUSED =
      Set.of(ProtocolError.POLICY_REFUSED, AccountError.REQUEST_DECLINED);

  private ChainEnd() {}

  /**
   * The end that a response implies; empty if the chain may still settle, because it requires
   * further approvals or the problem is temporary.
   *
   * @param what id of the waiting chain
   * @param answer null if there is a problem
   */
  public static Optional<EndWait> of(Id what, AccountAnswer answer, Throwable problem) {
    if (problem != null) {
      TallystickException known = WireErrors.known(problem);
      boolean refused = known != null && known.isAnyOf(REFUSED);
      return refused ? Optional.of(new EndWait(what, true, 0)) : Optional.empty();
    }
    if (answer.outcome() == null || lacksGrants(answer.outcome())) {
      return Optional.empty();
    }
    return Optional.of(new EndWait(what, false, result(answer.outcome())));
  }

  /**
   * Whether the ledger refused the chain for lack of grants. It then made no decision about it and
   * does not store its ids.
   */
  public static boolean lacksGrants(Outcome outcome) {
    return GrantRound.holds(outcome, TransferResult.AUTHORISATION_REQUIRED)
        || GrantRound.holds(outcome, TransferResult.AUTHORISATION_STALE);
  }

  /**
   * The result of a whole chain, which is that of the decisive row. If only some rows exist, a
   * different chain has settled.
   */
  private static int result(Outcome outcome) {
    int failedByAnother = TransferResult.LINKED_EVENT_FAILED.number();
    int exists = TransferResult.EXISTS.number();
    int[] results = outcome.results();
    return Arrays.stream(results)
        .filter(result -> result != failedByAnother && result != exists)
        .findFirst()
        .orElse(Arrays.stream(results).allMatch(one -> one == exists) ? exists : failedByAnother);
  }
}
