package io.tallystick.api.endpoint.submission;

import io.tallystick.account.AccountAnswer;
import io.tallystick.account.actor.Accounts;
import io.tallystick.api.endpoint.EdgeContext;
import io.tallystick.base.CommonError;
import io.tallystick.settlement.Body;
import io.tallystick.settlement.Outcome;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;

/** Sends a body on its way to the ledger, once, and limits the wait for its result. */
final class BodySender {
  /** Extra time for the engine's result after the deadline. */
  private static final long GRACE_MS = 250;

  private final EdgeContext context;

  BodySender(EdgeContext context) {
    this.context = context;
  }

  /** Sends the body through the actors of its accounts, if it concerns any. */
  CompletionStage<AccountAnswer> send(Body body, long deadlineNanos) {
    return inTime(
        Accounts.concern(body)
            ? context.accounts().submit(body, deadlineNanos)
            : context.intake().submit(body, deadlineNanos).thenApply(AccountAnswer::settled),
        deadlineNanos);
  }

  CompletionStage<Outcome> sendPastActors(Body body, long deadlineNanos) {
    return inTime(context.intake().submit(body, deadlineNanos), deadlineNanos);
  }

  private <T> CompletionStage<T> inTime(CompletionStage<T> answer, long deadlineNanos) {
    return context
        .edge()
        .await(
            answer,
            deadlineNanos + TimeUnit.MILLISECONDS.toNanos(GRACE_MS),
            () -> CommonError.OUTCOME_UNKNOWN.error("the engine did not respond"));
  }
}
