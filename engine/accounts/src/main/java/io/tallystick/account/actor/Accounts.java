package io.tallystick.account.actor;

import io.tallystick.account.AccountAnswer;
import io.tallystick.account.AccountCommand;
import io.tallystick.account.RequestState;
import io.tallystick.account.WaitingCursor;
import io.tallystick.account.chain.Chain;
import io.tallystick.persistence.error.PersistenceError;
import io.tallystick.protocol.Id;
import io.tallystick.protocol.policy.Policy;
import io.tallystick.settlement.Body;
import io.tallystick.settlement.BodyKind;
import io.tallystick.settlement.Intake;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Sends requests to account actors. Never blocks; fails like {@link Intake}. */
public interface Accounts {

  /**
   * Whether a body must pass the actors of the accounts that it debits: a single transfer, or a
   * single chain as defined by {@link Chain#isOne}. Every other body goes directly to the engine,
   * which refuses its debits of guarded accounts.
   */
  static boolean concern(Body body) {
    return body.kind() == BodyKind.TRANSFERS && concern(body.records(), body.rows());
  }

  /** The same check for request records. */
  static boolean concern(byte[] records, int rows) {
    return rows == 1 || Chain.isOne(records, rows);
  }

  /** Submits a body for which {@link #concern} is true and which has no grants. */
  CompletionStage<AccountAnswer> submit(Body body, long deadlineNanos);

  /**
   * What the guarded accounts that a body debits know about its request for approvals; see {@link
   * AccountCommand.Inquire}. Accounts that its submitter may not debit are not asked.
   */
  default CompletionStage<RequestState> inquire(Body body) {
    return CompletableFuture.completedStage(RequestState.NONE);
  }

  /** Whether every node of the group counts partial reversals. */
  default boolean allowsPartialReversals() {
    return true;
  }

  /** Proposes a policy for a guarded account; see {@link AccountCommand.SetPolicy}. */
  CompletionStage<AccountAnswer> setPolicy(Id account, Policy policy, long ifVersion, Id maker);

  /** Shows a guarded account's policy and what waits. */
  CompletionStage<AccountAnswer> show(Id account);

  /** Shows a page of what waits for approvals; see {@link AccountCommand.ShowWaiting}. */
  CompletionStage<AccountAnswer> waiting(Id account, WaitingCursor after, int limit, Id approver);

  /** Shows a page of past requests; see {@link AccountCommand.ShowPast}. */
  default CompletionStage<AccountAnswer> past(Id account, WaitingCursor before, int limit) {
    return unavailable();
  }

  /**
   * All guarded accounts that may have requests waiting for approvals, ordered by id. May include
   * accounts without any.
   */
  CompletionStage<List<Id>> withWaiting();

  /** Approves a waiting request; see {@link AccountCommand.Approve}. */
  CompletionStage<AccountAnswer> approve(Id account, Id what, Id key, byte[] signature);

  /** Declines a waiting request; see {@link AccountCommand.Decline}. */
  CompletionStage<AccountAnswer> decline(
      Id account, Id what, Id key, byte[] signature, String reason);

  /**
   * An implementation without actors: bodies go directly to the engine, and policies are
   * unavailable.
   */
  static Accounts without(Intake intake) {
    return new Accounts() {
      @Override
      public CompletionStage<AccountAnswer> submit(Body body, long deadlineNanos) {
        return intake.submit(body, deadlineNanos).thenApply(AccountAnswer::settled);
      }

      @Override
      public CompletionStage<AccountAnswer> setPolicy(
          Id account, Policy policy, long ifVersion, Id maker) {
        return unavailable();
      }

      @Override
      public CompletionStage<AccountAnswer> show(Id account) {
        return unavailable();
      }

      @Override
      public CompletionStage<AccountAnswer> waiting(
          Id account, WaitingCursor after, int limit, Id approver) {
        return unavailable();
      }

      @Override
      public CompletionStage<List<Id>> withWaiting() {
        return unavailable();
      }

      @Override
      public CompletionStage<AccountAnswer> approve(Id account, Id what, Id key, byte[] signature) {
        return unavailable();
      }

      @Override
      public CompletionStage<AccountAnswer> decline(
          Id account, Id what, Id key, byte[] signature, String reason) {
        return unavailable();
      }
    };
  }

  private static <T> CompletionStage<T> unavailable() {
    return CompletableFuture.failedFuture(
        PersistenceError.POLICY_UNAVAILABLE.retry("this node does not store policies", 1_000));
  }
}
