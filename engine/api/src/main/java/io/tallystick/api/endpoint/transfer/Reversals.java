package io.tallystick.api.endpoint.transfer;

import io.tallystick.api.decode.ReversalOrder;
import io.tallystick.api.encode.OutcomeJson;
import io.tallystick.api.endpoint.AccountDocuments;
import io.tallystick.api.endpoint.AmbiguousPath;
import io.tallystick.api.endpoint.EdgeContext;
import io.tallystick.api.endpoint.ReadContext;
import io.tallystick.api.endpoint.Visibility;
import io.tallystick.api.endpoint.submission.MemberLookup;
import io.tallystick.api.endpoint.submission.OutcomeLookup;
import io.tallystick.api.endpoint.submission.Submissions;
import io.tallystick.api.error.ApiError;
import io.tallystick.api.http.Answer;
import io.tallystick.api.http.Answers;
import io.tallystick.api.http.ApiRequest;
import io.tallystick.api.http.Response;
import io.tallystick.participant.Submitter;
import io.tallystick.protocol.Id;
import io.tallystick.protocol.TransferResult;
import io.tallystick.protocol.member.Roles;
import io.tallystick.settlement.Body;
import io.tallystick.settlement.BodyKind;
import io.tallystick.settlement.Outcome;
import io.tallystick.settlement.Queries;
import io.tallystick.settlement.Views.TransferRow;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Reverses transfers. The id of the opposite transfer is derived from the original's, so one caller
 * reverses it and all others get {@code exists}.
 *
 * <p>An attempt has two forms, with and without the original's user data ({@link
 * Reversal#request}). A new one inherits once all nodes do. If the id has settled or waits in the
 * other form, that form is used.
 */
public final class Reversals {
  private static final Set<String> OF_OTHER_FORM =
      Set.of(
          TransferResult.EXISTS_WITH_DIFFERENT_USER_DATA_64.wireName(),
          TransferResult.EXISTS_WITH_DIFFERENT_USER_DATA_32.wireName());

  private final ReadContext reads;
  private final EdgeContext context;
  private final Queries queries;
  private final Submissions submissions;
  private final OutcomeLookup outcomes;
  private final RowStates states;

  /**
   * The attempt that a request is about.
   *
   * @param isHidden whether the transfer has not been reversed and the sender cannot reverse it.
   *     Its attempts would then reveal that the payee lacks funds
   * @param isUsedUp whether a refusal has used up the attempt's id
   */
  private record Target(Reversal reversal, boolean isHidden, boolean isUsedUp) {}

  /** The response if the attempt exists in its other form. */
  private record OfOtherForm(Answer answer) implements Answer {
    @Override
    public Response toResponse() {
      return answer.toResponse();
    }
  }

  public Reversals(ReadContext reads) {
    this.reads = reads;
    this.context = reads.edge();
    this.queries = reads.queries();
    this.submissions =
        new Submissions(context, MemberLookup.NONE, new AccountDocuments(context, queries)::answer);
    this.outcomes = new OutcomeLookup(context, MemberLookup.NONE);
    this.states = new RowStates(reads);
  }

  /** {@code POST /v1/transfers/{id}/reverse}. */
  public CompletionStage<Answer> reverse(ApiRequest request) {
    return context
        .jsonBody(request)
        .thenCompose(body -> target(request, ReversalOrder.read(body)))
        .thenCompose(target -> reverse(request, target));
  }

  private CompletionStage<Answer> reverse(ApiRequest request, Target target) {
    Reversal reversal = target.reversal();
    if (target.isHidden()) {
      return CompletableFuture.completedStage(notOwned(reversal));
    }
    if (!target.isUsedUp()) {
      return submit(request, reversal);
    }
    // A guarded account would repeat its decline, which hides that the next attempt is open.
    return outcomes.lookUp(
        body(request, reversal, inherits()),
        List.of(reversal.id().toHex()),
        outcome -> result(reversal, outcome));
  }

  /** {@code GET /v1/transfers/{id}/reversal}. */
  public CompletionStage<Answer> state(ApiRequest request) {
    request.require(Roles.SUBMIT);
    String text = request.parameters(ReversalOrder.ATTEMPT).text(ReversalOrder.ATTEMPT);
    OptionalInt attempt =
        text == null
            ? OptionalInt.empty()
            : OptionalInt.of(ReversalOrder.attempt(text, ApiError.PARAMETER_MALFORMED));
    Visibility visibility = new Visibility(request.submitter());
    CompletionStage<Void> unambiguous =
        AmbiguousPath.check(
            request,
            "reversal",
            other -> queries.transfer(other.high(), other.low()).thenApply(visibility::transfer));
    return reads
        .within(request, unambiguous)
        .thenCompose(bare -> target(request, attempt))
        .thenCompose(target -> report(request, target, RowState.NOT_FOUND, states::read));
  }

  /** {@code POST /v1/transfers/{id}/reversal/abandon}. */
  public CompletionStage<Answer> abandon(ApiRequest request) {
    RowState notOwned = RowState.refused(TransferResult.ACCOUNT_NOT_OWNED);
    return context
        .jsonBody(request)
        .thenCompose(body -> target(request, required(ReversalOrder.read(body))))
        .thenCompose(target -> report(request, target, notOwned, states::abandon));
  }

  /** Without a number, a late copy would abandon the next attempt. */
  private static OptionalInt required(OptionalInt attempt) {
    if (attempt.isEmpty()) {
      throw ApiError.FIELD_MISSING.field(ReversalOrder.ATTEMPT, null, "is required");
    }
    return attempt;
  }

  private CompletionStage<Target> target(ApiRequest request, OptionalInt attempt) {
    request.require(Roles.SUBMIT);
    Submitter sender = request.submitter();
    Id id = ReadContext.pathId(request);
    CompletionStage<Target> target =
        queries
            .transfer(id.high(), id.low())
            .thenCompose(
                found -> {
                  TransferRow original =
                      ReadContext.orNotFound(
                          new Visibility(sender).transfer(found),
                          ApiError.TRANSFER_NOT_FOUND,
                          request);
                  Reversal first = Reversal.first(id, original.record());
                  boolean mayDebit =
                      sender.isOperator() || sender.owner() == original.creditOwner();
                  return CurrentAttempt.of(queries, id)
                      .thenApply(current -> target(first, current, attempt, mayDebit));
                });
    return reads.within(request, target);
  }

  private static Target target(
      Reversal first, CurrentAttempt current, OptionalInt asked, boolean mayDebit) {
    if (!mayDebit) {
      boolean isReversed = current.settled().isPresent();
      return new Target(
          first.at(isReversed ? current.number() : asked.orElse(1)),
          !isReversed,
          /* isUsedUp= */ false);
    }
    int attempt = asked.orElse(current.number());
    if (attempt > current.number()) {
      throw ApiError.REVERSAL_ATTEMPT_INVALID.field(
          ReversalOrder.ATTEMPT,
          Integer.toString(attempt),
          "no refusal has used up attempt " + current.number() + ": send that one");
    }
    return new Target(first.at(attempt), /* isHidden= */ false, attempt < current.number());
  }

  private boolean inherits() {
    return context.accounts().allowsFormatSix();
  }

  private static Body body(ApiRequest request, Reversal reversal, boolean inherits) {
    byte[] row = reversal.request(inherits);
    return new Body(BodyKind.TRANSFERS, 1, row, List.of(), false, List.of(), request.submitter());
  }

  private CompletionStage<Answer> submit(ApiRequest request, Reversal reversal) {
    boolean inherits = inherits();
    return submit(request, reversal, inherits)
        .thenCompose(
            answer ->
                answer instanceof OfOtherForm
                    ? submit(request, reversal, !inherits)
                    : CompletableFuture.completedStage(answer));
  }

  private CompletionStage<Answer> submit(ApiRequest request, Reversal reversal, boolean inherits) {
    return submissions.submit(
        body(request, reversal, inherits),
        List.of(reversal.id().toHex()),
        request.deadlineNanos(context.settings().timeouts()),
        outcome -> {
          Answer answer = result(reversal, outcome);
          String result = TransferResult.of(outcome.results()[0]).wireName();
          return OF_OTHER_FORM.contains(result) ? new OfOtherForm(answer) : answer;
        });
  }

  private static Answer notOwned(Reversal reversal) {
    int[] results = {TransferResult.ACCOUNT_NOT_OWNED.number()};
    return result(reversal, new Outcome(0, results, new long[1], null, null, null));
  }

  private static Answer result(Reversal reversal, Outcome outcome) {
    return Answers.json(
        json ->
            OutcomeJson.writeReversal(json, reversal.id().toHex(), reversal.attempt(), outcome));
  }

  private CompletionStage<Answer> report(
      ApiRequest request, Target target, RowState ifHidden, RowStates.Action action) {
    Reversal reversal = target.reversal();
    if (target.isHidden()) {
      return CompletableFuture.completedStage(document(request, reversal, ifHidden));
    }
    boolean inherits = inherits();
    return action
        .run(request, body(request, reversal, inherits), Set.of())
        .thenCompose(
            found ->
                OF_OTHER_FORM.contains(found.get(0).result())
                    ? states.read(request, body(request, reversal, !inherits), Set.of())
                    : CompletableFuture.completedStage(found))
        .thenApply(found -> document(request, reversal, found.get(0)));
  }

  private Answer document(ApiRequest request, Reversal reversal, RowState state) {
    return Answers.json(
        json -> {
          json.writeStartObject();
          json.writeStringField("id", reversal.id().toHex());
          json.writeNumberField(ReversalOrder.ATTEMPT, reversal.attempt());
          state.write(json, reads.recordJson(request), new Visibility(request.submitter()));
          json.writeEndObject();
        });
  }
}
