package io.tallystick.api.endpoint.submission;

import io.tallystick.account.AccountAnswer;
import io.tallystick.account.error.AccountError;
import io.tallystick.api.endpoint.Deadline;
import io.tallystick.api.endpoint.EdgeContext;
import io.tallystick.api.http.Answer;
import io.tallystick.protocol.TransferResult;
import io.tallystick.settlement.Body;
import io.tallystick.settlement.Outcome;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Turns the result of an attempt into the response to its request. */
public final class Responses {
  private final EdgeContext context;
  private final SettledChains settledChains;
  private final WaitingResponder waiting;

  Responses(EdgeContext context, MemberLookup members, WaitingResponder waiting) {
    this.context = context;
    this.settledChains = new SettledChains(new RowFates(context.lookups(), members));
    this.waiting = waiting;
  }

  CompletionStage<Answer> answer(AccountAnswer answered, Body body, ResponseForm form) {
    if (answered.outcome() == null) {
      String id = form.ids() == null || body.rows() > 1 ? null : form.ids().get(0);
      return waiting.respond(answered, body.submitter(), id);
    }
    checkAuthorised(answered.outcome());
    return form.resolvesChains() && body.rows() > 1
        ? resolveChains(body, answered.outcome()).thenApply(form.encoder()::encode)
        : CompletableFuture.completedStage(form.encoder().encode(answered.outcome()));
  }

  /** See {@link SettledChains}. Without a timely lookup, the ledger's results stay unchanged. */
  CompletionStage<Outcome> resolveChains(Body body, Outcome settled) {
    return Deadline.within(
            context.system(),
            settledChains.told(body, settled),
            Duration.ofMillis(context.settings().timeouts().outcomeLookupMs()),
            Deadline::readTimedOut)
        .handle(
            (resolved, failure) -> failure == null ? resolved.withTimes(settled.times()) : settled);
  }

  /**
   * Fails if the key was revoked or lost its role while the request was being processed. Then
   * nothing in the body took effect.
   */
  public static void checkAuthorised(Outcome settled) {
    int notAuthorised = TransferResult.SUBMITTER_NOT_AUTHORISED.number();
    for (int result : settled.results()) {
      if (result != notAuthorised) {
        return;
      }
    }
    throw AccountError.SUBMITTER_NOT_AUTHORISED.error(
        "The key lacks permission or is no longer valid. Requests without a key are refused once"
            + " an operator has one.");
  }
}
