package io.tallystick.account.chain;

import akka.actor.typed.ActorRef;
import io.tallystick.account.AccountAnswer;
import io.tallystick.account.AccountEngine;
import io.tallystick.account.FutureReply;
import io.tallystick.account.GuardedActors;
import io.tallystick.protocol.Id;
import io.tallystick.protocol.TransferResult;
import io.tallystick.protocol.policy.ChainSubject;
import io.tallystick.settlement.Body;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/**
 * Accepts chains on a node, and collects the grants required for debits of guarded accounts. Never
 * blocks.
 */
public final class ChainIntake {
  private final AccountEngine engine;
  private final ActorRef<ChainSubmitter.Message> submitter;
  private final GuardedActors actors;

  /**
   * @param submitter the node's {@link ChainSubmitter}
   */
  public ChainIntake(
      AccountEngine engine, ActorRef<ChainSubmitter.Message> submitter, GuardedActors actors) {
    this.engine = engine;
    this.submitter = submitter;
    this.actors = actors;
  }

  /** Submits a client's chain, which waits if a policy requires approvals. */
  public CompletionStage<AccountAnswer> submit(Body chain, long deadlineNanos) {
    return guardedOf(chain)
        .thenCompose(guarded -> unlessRetry(chain, guarded))
        .thenCompose(guarded -> submit(chain, guarded, deadlineNanos, true));
  }

  /**
   * The accounts whose grants a chain requires. The ledger answers the retry of a settled chain
   * without any, and they would take up windows that other chains need meanwhile.
   */
  private CompletionStage<Set<Id>> unlessRetry(Body chain, Set<Id> guarded) {
    return guarded.isEmpty()
        ? CompletableFuture.completedStage(guarded)
        : ChainRetry.isRetry(chain, engine).thenApply(isRetry -> isRetry ? Set.of() : guarded);
  }

  /**
   * Submits a waiting chain after an account has received all its approvals. Requests no further
   * approvals. Once the chain has settled or failed, notifies all its accounts.
   */
  public CompletionStage<AccountAnswer> submitApproved(Body chain, long deadlineNanos) {
    Id what = ChainSubject.id(ChainSubject.digest(chain.records()));
    return guardedOf(chain)
        .thenCompose(
            guarded ->
                settledOr(chain, () -> submit(chain, guarded, deadlineNanos, false))
                    .whenComplete(
                        (answer, problem) ->
                            ChainEnd.of(what, answer, problem)
                                .ifPresent(
                                    end -> guarded.forEach(one -> actors.deliver(one, end)))));
  }

  /**
   * The outcome of a chain that has already settled, otherwise the result of {@code submits}. The
   * lookup comes first, because the ledger refuses everything from a key that has ended, without
   * returning the earlier outcome.
   */
  private CompletionStage<AccountAnswer> settledOr(
      Body chain, Supplier<CompletionStage<AccountAnswer>> submits) {
    int debit = Chain.debits(chain).values().iterator().next().get(0);
    return ChainRetry.row(chain, debit, engine)
        .thenCompose(
            known ->
                known.isPresent()
                    ? again(chain)
                    : submits.get().thenCompose(answer -> orAgain(chain, answer)));
  }

  /** A different chain may have settled with some of the same ids. */
  private CompletionStage<AccountAnswer> orAgain(Body chain, AccountAnswer answer) {
    return answer.outcome() != null && GrantRound.holds(answer.outcome(), TransferResult.EXISTS)
        ? again(chain)
        : CompletableFuture.completedStage(answer);
  }

  private CompletionStage<AccountAnswer> again(Body chain) {
    return ChainRetry.of(chain, engine).thenApply(AccountAnswer::settled);
  }

  private CompletionStage<Set<Id>> guardedOf(Body chain) {
    Set<Id> debtors = Chain.debtors(chain);
    return debtors.isEmpty()
        ? CompletableFuture.completedFuture(debtors)
        : engine.guardedOf(debtors, chain.submitter());
  }

  /** A chain that debits no guarded account goes directly to the engine. */
  private CompletionStage<AccountAnswer> submit(
      Body chain, Set<Id> guarded, long deadlineNanos, boolean asks) {
    if (guarded.isEmpty()) {
      return engine.submit(chain, deadlineNanos).thenApply(AccountAnswer::settled);
    }
    return withGrants(chain, guarded, deadlineNanos, asks)
        .thenCompose(
            answer ->
                AgentDecision.lacksMark(chain, guarded, answer)
                    ? withGrants(AgentDecision.marked(chain), guarded, deadlineNanos, asks)
                    : CompletableFuture.completedStage(answer));
  }

  private CompletionStage<AccountAnswer> withGrants(
      Body chain, Set<Id> guarded, long deadlineNanos, boolean asks) {
    FutureReply reply = new FutureReply();
    submitter.tell(new ChainSubmitter.Submit(chain, guarded, deadlineNanos, asks, reply));
    return reply.answer();
  }
}
