package io.tallystick.account.guard;

import io.tallystick.settlement.Outcome;

/** Receives the result of a single transfer that a guarded account has granted. */
@FunctionalInterface
interface GrantListener {
  /**
   * Called once, within the account's actor: at once if the grant is refused, and otherwise after
   * the actor has recorded the engine's result.
   *
   * @param outcome null if the ledger returned none
   * @param problem null if the ledger has decided the transfer; with an outcome, it refused the
   *     grant
   */
  void ended(Outcome outcome, Throwable problem);
}
