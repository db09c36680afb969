package io.tallystick.cards.scheme.ledger;

import io.tallystick.base.TallystickException;
import io.tallystick.cards.scheme.error.CardError;
import io.tallystick.client.ChainResult;
import io.tallystick.client.RowResult;
import io.tallystick.program.error.ProgramError;
import io.tallystick.program.ledger.Ops;
import io.tallystick.program.ledger.Turnover;
import io.tallystick.protocol.TransferResult;
import java.util.List;

/** Checks results of transfers that should settle unless accounts are missing. */
public final class Answers {

  private Answers() {}

  /**
   * Fails unless every row is settled. For a chain that settled before, only the first row shows
   * it.
   */
  public static void allSettled(List<RowResult> results) {
    boolean settled =
        results.stream().allMatch(row -> row.isSettled() || isOfBrokenChain(row))
            && (results.isEmpty() || results.get(0).isSettled());
    if (!settled) {
      throw refused(results);
    }
  }

  private static boolean isOfBrokenChain(RowResult row) {
    return row.is(TransferResult.LINKED_EVENT_FAILED);
  }

  /** The error for a refused chain, from the row that broke it. */
  public static TallystickException refused(List<RowResult> chain) {
    RowResult cause = cause(chain);
    if (cause.isAccountMissing()) {
      return accountsMissing();
    }
    return cause.is(Ops.NO_POLICY)
        ? ProgramError.APPROVERS_UNKNOWN.error(Ops.POLICY_MISSING)
        : ProgramError.TRANSFER_REFUSED.error("the ledger refused a transfer: " + text(cause));
  }

  /** A refusal for people. */
  public static String text(RowResult cause) {
    return cause.result()
        + (Turnover.isExceededBy(cause)
            ? " (an account is full: see ./tallystick cards posting check)"
            : "");
  }

  /** The result of the row that broke a chain. */
  public static RowResult cause(List<RowResult> chain) {
    return ChainResult.unsettled(chain).map(ChainResult::result).orElse(chain.get(0));
  }

  public static TallystickException accountsMissing() {
    return CardError.ACCOUNTS_MISSING.error(
        "a member has no accounts yet: load the tables again, then repeat this");
  }
}
