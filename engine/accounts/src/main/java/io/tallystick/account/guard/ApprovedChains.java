package io.tallystick.account.guard;

import io.tallystick.account.AccountAnswer;
import io.tallystick.settlement.Body;
import java.util.concurrent.CompletionStage;

/** Submits chains for an account's actor once it has all approvals. Never blocks. */
public interface ApprovedChains {
  /**
   * Submits a chain with the grants of all debited accounts. Requests no further approvals.
   *
   * @param deadlineNanos {@link System#nanoTime()}
   * @return the ledger's result, or a document with the accounts whose approvals are missing; fails
   *     as {@link io.tallystick.account.actor.Accounts#submit}
   */
  CompletionStage<AccountAnswer> submit(Body chain, long deadlineNanos);

  /** An implementation that becomes available later, since it requires the account actors. */
  static ApprovedChains later(CompletionStage<ApprovedChains> made) {
    return (chain, deadlineNanos) ->
        made.thenCompose(chains -> chains.submit(chain, deadlineNanos));
  }
}
