package io.tallystick.api.endpoint.submission;

import io.tallystick.account.actor.Accounts;
import io.tallystick.api.endpoint.Deadline;
import io.tallystick.api.http.Answer;
import io.tallystick.protocol.TransferResult;
import io.tallystick.settlement.Body;
import io.tallystick.settlement.Outcome;
import java.util.Arrays;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Resubmits a body whose rows were not found, as a client would, since the leader or a guarded
 * account's actor may just have moved to another node. A refusal of this second attempt says
 * nothing about the first, which can still settle unless the refusal has used up the id.
 */
final class Resubmission {
  /** A chain fails with its deciding row, so {@code linked_event_failed} adds no doubt. */
  private static final Set<TransferResult> DECIDED =
      Set.of(
          TransferResult.CREATED,
          TransferResult.EXISTS,
          TransferResult.ID_ALREADY_FAILED,
          TransferResult.LINKED_EVENT_FAILED);

  private final BodySender bodySender;
  private final Responses responses;

  Resubmission(BodySender bodySender, Responses responses) {
    this.bodySender = bodySender;
    this.responses = responses;
  }

  /**
   * @param found the lookup's response, which stands unless the second attempt decides the rows
   */
  CompletionStage<Answer> retry(Answer found, Body body, ResponseForm form, long deadlineNanos) {
    boolean again =
        LostOutcome.isUnknown(found)
            && Accounts.concern(body)
            && Deadline.remaining(deadlineNanos).toMillis() > 0;
    return again
        ? bodySender
            .send(body, deadlineNanos)
            .thenCompose(
                answered ->
                    answered.outcome() == null || decidesIds(answered.outcome())
                        ? responses.answer(answered, body, form)
                        : CompletableFuture.completedStage(found))
            .exceptionally(refused -> found)
        : CompletableFuture.completedStage(found);
  }

  private static boolean decidesIds(Outcome outcome) {
    return Arrays.stream(outcome.results())
        .mapToObj(TransferResult::of)
        .allMatch(result -> DECIDED.contains(result) || result.transientResult());
  }
}
