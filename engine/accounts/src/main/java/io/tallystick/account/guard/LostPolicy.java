package io.tallystick.account.guard;

import io.tallystick.account.AccountCommand;
import io.tallystick.account.AccountEngine;
import io.tallystick.account.error.AccountError;
import io.tallystick.base.ErrorCode;
import io.tallystick.base.TallystickException;
import io.tallystick.ledger.guard.GuardView;
import io.tallystick.protocol.TransferResult;

/**
 * Refuses commands while the journal lacks the policy that the ledger's claim names. After each,
 * the actor reads the journal again: a node with an archive may have put the policy back.
 */
final class LostPolicy {
  private LostPolicy() {}

  static void answer(
      AccountCommand.Request command,
      GuardView claim,
      AccountEngine engine,
      GuardedAccount.Host host) {
    if (!(command instanceof AccountCommand.Submit submit)) {
      // The ledger refuses a chain's row without a grant, which is the result that programs expect.
      boolean isChain = command instanceof AccountCommand.GrantRows;
      command
          .reply()
          .failed(refusal(isChain ? AccountError.POLICY_MISSING : AccountError.POLICY_LOST, claim));
      host.forget();
      return;
    }
    // The retry of a settled transfer still gets its result.
    host.await(
        engine.submit(submit.body(), submit.deadlineNanos()),
        outcome -> {
          if (outcome.results()[0] == TransferResult.AUTHORISATION_REQUIRED.number()) {
            submit.reply().failed(refusal(AccountError.POLICY_LOST, claim));
            host.forget();
          } else {
            submit.reply().settled(outcome);
          }
        },
        problem -> GuardCommandHandler.answer(submit.reply(), null, problem));
  }

  private static TallystickException refusal(ErrorCode code, GuardView claim) {
    return code.error(
        "Version "
            + claim.policyVersion()
            + " of the account's policy is lost: the journal lacks it, and no archive has brought"
            + " it back. An operator must set it again: ./tallystick policy set NAME --file FILE");
  }
}
