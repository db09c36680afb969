package io.tallystick.api.endpoint.transfer;

import static io.tallystick.protocol.TransferResult.ACCOUNT_NOT_OWNED;
import static io.tallystick.protocol.TransferResult.EXISTS_WITH_DIFFERENT_AMOUNT;
import static io.tallystick.protocol.TransferResult.ID_ALREADY_FAILED;
import static java.util.concurrent.CompletableFuture.completedStage;

import io.tallystick.api.decode.ReversalOrder;
import io.tallystick.api.endpoint.ReadContext;
import io.tallystick.api.endpoint.transfer.ReversalRows.Decided;
import io.tallystick.api.endpoint.transfer.ReversalRows.Label;
import io.tallystick.api.error.ApiError;
import io.tallystick.api.http.Answer;
import io.tallystick.api.http.ApiRequest;
import io.tallystick.base.TallystickException;
import io.tallystick.protocol.ReversalId;
import io.tallystick.protocol.TransferResult;
import io.tallystick.settlement.Body;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.CompletionStage;

/**
 * Reverses all that is left of a transfer. The id of the opposite transfer is derived from the
 * original's, so one caller reverses it and all others get {@code exists}. To them, an attempt
 * whose id a partial reversal has taken is used up.
 *
 * <p>An attempt has two forms, with and without the original's user data ({@link
 * Reversible#restAt}). A new one inherits it. If the id has settled or waits in the other form,
 * that form is used.
 */
final class RestReversals {
  private static final Set<String> OF_OTHER_FORM =
      Set.of(
          TransferResult.EXISTS_WITH_DIFFERENT_USER_DATA_64.wireName(),
          TransferResult.EXISTS_WITH_DIFFERENT_USER_DATA_32.wireName());

  private final ReadContext reads;
  private final ReversalRows rows;
  private final RowStates states;

  /** The attempt that a request is about. */
  private record Attempt(Reversible transfer, int number) {
    static Attempt of(Reversible transfer, OptionalInt asked) {
      int current = transfer.history().attempt();
      if (!transfer.isSendersToReverse()) {
        return new Attempt(transfer, transfer.history().hasRest() ? current : asked.orElse(1));
      }
      if (asked.orElse(current) > current) {
        throw ApiError.REVERSAL_ATTEMPT_INVALID.field(
            ReversalOrder.ATTEMPT,
            Integer.toString(asked.getAsInt()),
            "no refusal has used up attempt " + current + ": send that one");
      }
      return new Attempt(transfer, asked.orElse(current));
    }

    boolean isHidden() {
      return !transfer.isSendersToReverse() && !transfer.history().hasRest();
    }

    boolean isUsedUp() {
      return number < transfer.history().attempt();
    }

    Label label() {
      String id = ReversalId.of(transfer.history().original(), number).toHex();
      return new Label(id, OptionalInt.of(number));
    }

    Body body() {
      return transfer.restAt(number, /* inherits= */ true);
    }

    Body withoutUserData() {
      return transfer.restAt(number, /* inherits= */ false);
    }
  }

  RestReversals(ReadContext reads, ReversalRows rows, RowStates states) {
    this.reads = reads;
    this.rows = rows;
    this.states = states;
  }

  CompletionStage<Answer> reverse(ApiRequest request, OptionalInt asked) {
    return Reversible.read(reads, request).thenCompose(found -> reverse(request, asked, found));
  }

  private CompletionStage<Answer> reverse(
      ApiRequest request, OptionalInt asked, Reversible transfer) {
    Attempt attempt = Attempt.of(transfer, asked);
    if (attempt.isHidden()) {
      return completedStage(ReversalRows.refused(attempt.label(), ACCOUNT_NOT_OWNED));
    }
    Optional<TallystickException> refusal = transfer.refusalOfRest();
    if (refusal.isPresent()) {
      throw refusal.get();
    }
    if (attempt.isUsedUp()) {
      Body row = attempt.body();
      return states
          .endDeadRequests(row, attempt.label())
          .thenCompose(label -> rows.lookUp(label, row))
          .thenApply(
              answer ->
                  metMarker(answer)
                      ? ReversalRows.refused(attempt.label(), ID_ALREADY_FAILED)
                      : answer);
    }
    return submit(request, attempt)
        .thenCompose(
            answer ->
                metMarker(answer)
                    ? again(request, asked, transfer, answer)
                    : completedStage(answer));
  }

  private static boolean metMarker(Answer answer) {
    return answer instanceof Decided decided && decided.result() == EXISTS_WITH_DIFFERENT_AMOUNT;
  }

  private CompletionStage<Answer> again(
      ApiRequest request, OptionalInt asked, Reversible before, Answer conflict) {
    return Reversible.read(reads, request)
        .thenCompose(
            now ->
                now.history().isAfter(before.history())
                    ? reverse(request, asked, now)
                    : completedStage(conflict));
  }

  private CompletionStage<Answer> submit(ApiRequest request, Attempt attempt) {
    return rows.submit(request, attempt.label(), attempt.body())
        .thenCompose(
            answer ->
                answer instanceof Decided decided
                        && OF_OTHER_FORM.contains(decided.result().wireName())
                    ? rows.submit(request, attempt.label(), attempt.withoutUserData())
                    : completedStage(answer));
  }

  CompletionStage<Answer> state(ApiRequest request, OptionalInt asked) {
    return report(request, asked, RowState.NOT_FOUND, states::read);
  }

  CompletionStage<Answer> abandon(ApiRequest request, OptionalInt asked) {
    return report(request, asked, RowState.refused(ACCOUNT_NOT_OWNED), states::abandon);
  }

  private CompletionStage<Answer> report(
      ApiRequest request, OptionalInt asked, RowState ifHidden, RowStates.Action action) {
    return Reversible.read(reads, request)
        .thenApply(transfer -> Attempt.of(transfer, asked))
        .thenCompose(
            attempt ->
                (attempt.isHidden() ? completedStage(ifHidden) : run(request, attempt, action))
                    .thenApply(state -> rows.state(request, attempt.label(), state)));
  }

  private CompletionStage<RowState> run(
      ApiRequest request, Attempt attempt, RowStates.Action action) {
    Optional<TallystickException> refusal = attempt.transfer().refusalOfRest();
    if (refusal.isPresent()) {
      return completedStage(RowState.ruledOut(refusal.get().code()));
    }
    return action
        .run(request, attempt.body(), Set.of())
        .thenCompose(
            found ->
                OF_OTHER_FORM.contains(found.get(0).result())
                    ? states.read(request, attempt.withoutUserData(), Set.of())
                    : completedStage(found))
        .thenApply(found -> found.get(0))
        .thenApply(
            state -> isMarker(state) ? RowState.ruledOut(ID_ALREADY_FAILED.wireName()) : state);
  }

  private static boolean isMarker(RowState state) {
    return state.state() == RowState.State.CONFLICT
        && state.isInLedger()
        && ReversalHistory.movedNothing(state.stored());
  }
}
