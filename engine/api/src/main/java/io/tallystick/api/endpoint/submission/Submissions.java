package io.tallystick.api.endpoint.submission;

import io.tallystick.api.endpoint.EdgeContext;
import io.tallystick.api.http.Answer;
import io.tallystick.api.http.Problem;
import io.tallystick.settlement.Body;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/**
 * Submits a body and responds by its deadline. If the outcome of the first attempt is unknown,
 * {@link OutcomeLookup} searches for the rows, and {@link Resubmission} may make a second attempt.
 */
public final class Submissions {
  private final BodySender bodySender;
  private final Responses responses;
  private final OutcomeLookup outcomes;
  private final Resubmission resubmission;

  public Submissions(EdgeContext context, MemberLookup members, WaitingResponder waiting) {
    this.bodySender = new BodySender(context);
    this.responses = new Responses(context, members, waiting);
    this.outcomes = new OutcomeLookup(context, members);
    this.resubmission = new Resubmission(bodySender, responses);
  }

  /**
   * Submits a body.
   *
   * @param ids the rows' ids as written, or null if only the records contain them
   */
  public CompletionStage<Answer> submit(
      Body body, List<String> ids, long deadlineNanos, OutcomeEncoder encoder) {
    return submit(body, new ResponseForm(ids, ids != null, encoder), deadlineNanos);
  }

  /** Submits records. As in JSON, each row of a repeated chain gets its own result. */
  public CompletionStage<Answer> submitDetailed(
      Body records, long deadlineNanos, OutcomeEncoder encoder) {
    return submit(records, new ResponseForm(null, true, encoder), deadlineNanos);
  }

  private CompletionStage<Answer> submit(Body body, ResponseForm form, long deadlineNanos) {
    return bodySender
        .send(body, deadlineNanos)
        .handle(
            (answered, failure) -> {
              if (failure == null) {
                return responses.answer(answered, body, form);
              }
              if (!Problem.isOutcomeUnknown(failure)) {
                return CompletableFuture.<Answer>completedStage(Problem.from(failure));
              }
              return outcomes
                  .lookUp(body, form.ids(), form.encoder())
                  .thenCompose(found -> resubmission.retry(found, body, form, deadlineNanos));
            })
        .thenCompose(Function.identity());
  }
}
