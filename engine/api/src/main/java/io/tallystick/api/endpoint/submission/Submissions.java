package io.tallystick.api.endpoint.submission;

import io.tallystick.account.AccountAnswer;
import io.tallystick.account.actor.Accounts;
import io.tallystick.api.decode.DecodedRows;
import io.tallystick.api.endpoint.AccountDocuments;
import io.tallystick.api.endpoint.AsyncLoop;
import io.tallystick.api.endpoint.Deadline;
import io.tallystick.api.endpoint.EdgeContext;
import io.tallystick.api.endpoint.LedgerCodes;
import io.tallystick.api.endpoint.Visibility;
import io.tallystick.api.http.Answer;
import io.tallystick.api.http.ApiSettings;
import io.tallystick.api.http.Problem;
import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import io.tallystick.participant.Submitter;
import io.tallystick.protocol.TransferRequest;
import io.tallystick.protocol.TransferResult;
import io.tallystick.settlement.Body;
import io.tallystick.settlement.BodyKind;
import io.tallystick.settlement.Lookups;
import io.tallystick.settlement.Outcome;
import io.tallystick.settlement.Views.MemberRow;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/** Submits bodies to the engine and returns each result by its deadline. */
public final class Submissions {
  /** Extra time for the engine's result after the deadline. */
  private static final long GRACE_MS = 250;

  /** A chain fails with its deciding row, so {@code linked_event_failed} adds no doubt. */
  private static final Set<TransferResult> DECIDED =
      Set.of(
          TransferResult.CREATED,
          TransferResult.EXISTS,
          TransferResult.ID_ALREADY_FAILED,
          TransferResult.LINKED_EVENT_FAILED);

  private final EdgeContext context;
  private final Lookups lookups;
  private final ApiSettings.Timeouts timeouts;
  private final LedgerCodes ledgerCodes;
  private final LostOutcome lostOutcome;
  private final SettledChains settledChains;
  private final Waits waits;

  /** Responds to a body that is waiting for approvals, with the document of its account's actor. */
  @FunctionalInterface
  public interface Waits {
    /**
     * @param id the id of the only row as written; null for several rows, or if only the record
     *     contains it
     */
    CompletionStage<Answer> answer(AccountAnswer document, Submitter sender, String id);
  }

  /**
   * The form of a response.
   *
   * @param ids the rows' ids as written, or null if only the records contain them
   * @param resolvesChains see {@link SettledChains}; otherwise the results are the ledger's own
   */
  private record Form(List<String> ids, boolean resolvesChains, Function<Outcome, Answer> encode) {}

  /** For bodies without participants and keys. */
  public Submissions(EdgeContext context, Waits waits) {
    this(context, code -> CompletableFuture.completedFuture(Optional.empty()), waits);
  }

  /**
   * For bodies that never wait for approvals.
   *
   * @param members finds a participant by its code
   */
  public Submissions(
      EdgeContext context, Function<String, CompletionStage<Optional<MemberRow>>> members) {
    this(context, members, Submissions::asWritten);
  }

  private Submissions(
      EdgeContext context,
      Function<String, CompletionStage<Optional<MemberRow>>> members,
      Waits waits) {
    this.context = context;
    this.waits = waits;
    this.lookups = context.lookups();
    this.timeouts = context.settings().timeouts();
    this.ledgerCodes = new LedgerCodes(lookups);
    RowFates fates = new RowFates(lookups, members);
    this.lostOutcome = new LostOutcome(fates);
    this.settledChains = new SettledChains(fates);
  }

  /** Returns the actor's document unchanged. */
  static CompletionStage<Answer> asWritten(AccountAnswer document, Submitter sender, String id) {
    return CompletableFuture.completedStage(AccountDocuments.asWritten(document));
  }

  /** Submits the rows of a JSON body, after looking up what the rows themselves do not contain. */
  public CompletionStage<Answer> submit(
      DecodedRows rows,
      Submitter submitter,
      boolean balances,
      long deadlineNanos,
      Function<Outcome, Answer> encode) {
    if (rows.unknownLedgers().isEmpty() && rows.internalIdRows().isEmpty()) {
      return submit(rows.toBody(balances, submitter), rows.ids(), deadlineNanos, encode);
    }
    CompletionStage<Set<Integer>> lookups =
        ledgerCodes
            .resolve(rows)
            .thenCompose(known -> outOfScope(known, new Visibility(submitter)));
    return Deadline.within(
            context.system(), lookups, remaining(deadlineNanos), Deadline::readTimedOut)
        .thenCompose(
            outOfScope ->
                outOfScope.isEmpty()
                    ? submit(rows.toBody(balances, submitter), rows.ids(), deadlineNanos, encode)
                    : submitRest(
                        rows,
                        new ScopedBody(rows, outOfScope),
                        submitter,
                        balances,
                        deadlineNanos,
                        encode));
  }

  /**
   * Submits a body.
   *
   * @param ids the rows' ids as written, or null if only the records contain them
   */
  public CompletionStage<Answer> submit(
      Body body, List<String> ids, long deadlineNanos, Function<Outcome, Answer> encode) {
    return submit(body, new Form(ids, ids != null, encode), deadlineNanos);
  }

  /** Submits records. As in JSON, each row of a repeated chain gets its own result. */
  public CompletionStage<Answer> submitDetailed(
      Body records, long deadlineNanos, Function<Outcome, Answer> encode) {
    return submit(records, new Form(null, true, encode), deadlineNanos);
  }

  private CompletionStage<Answer> submit(Body body, Form form, long deadlineNanos) {
    return attempt(body, deadlineNanos)
        .handle(
            (answered, failure) -> {
              if (failure == null) {
                return answer(answered, body, form);
              }
              if (!Problem.isOutcomeUnknown(failure)) {
                return CompletableFuture.<Answer>completedStage(Problem.from(failure));
              }
              CompletionStage<Answer> found = lookUp(body, form.ids(), form.encode());
              return isWithActor(failure)
                  ? found
                  : found.thenCompose(answer -> repeat(answer, body, form, deadlineNanos));
            })
        .thenCompose(Function.identity());
  }

  private static boolean isWithActor(Throwable failure) {
    return Problem.unwrap(failure) instanceof TallystickException unknown
        && unknown.code().equals(Accounts.SENT_TO_ACTOR);
  }

  private CompletionStage<AccountAnswer> attempt(Body body, long deadlineNanos) {
    return inTime(
        Accounts.concern(body)
            ? context.accounts().submit(body, deadlineNanos)
            : context.intake().submit(body, deadlineNanos).thenApply(AccountAnswer::settled),
        deadlineNanos);
  }

  private <T> CompletionStage<T> inTime(CompletionStage<T> answer, long deadlineNanos) {
    return context
        .edge()
        .await(
            answer,
            deadlineNanos + TimeUnit.MILLISECONDS.toNanos(GRACE_MS),
            () ->
                TallystickException.of(
                    ErrorKind.OUTCOME_UNKNOWN, "outcome_unknown", "the engine did not respond"));
  }

  private CompletionStage<Answer> answer(AccountAnswer answered, Body body, Form form) {
    if (answered.outcome() == null) {
      String id = form.ids() == null || body.rows() > 1 ? null : form.ids().get(0);
      return waits.answer(answered, body.submitter(), id);
    }
    checkAuthorised(answered.outcome());
    return form.resolvesChains() && body.rows() > 1
        ? told(body, answered.outcome()).thenApply(form.encode())
        : CompletableFuture.completedStage(form.encode().apply(answered.outcome()));
  }

  /** See {@link SettledChains}. Without a timely lookup, the ledger's results stay unchanged. */
  private CompletionStage<Outcome> told(Body body, Outcome settled) {
    return Deadline.within(
            context.system(),
            settledChains.told(body, settled),
            Duration.ofMillis(timeouts.outcomeLookupMs()),
            Deadline::readTimedOut)
        .handle((told, failure) -> failure == null ? told.withTimes(settled.times()) : settled);
  }

  /**
   * Resubmits a body whose rows were not found, as clients are told to do, since the leader or a
   * guarded account's actor may just have moved to another node. A refusal of this second attempt
   * says nothing about the first, which can still settle unless the refusal has used up the id.
   */
  private CompletionStage<Answer> repeat(Answer found, Body body, Form form, long deadlineNanos) {
    boolean again =
        LostOutcome.isUnknown(found)
            && Accounts.concern(body)
            && remaining(deadlineNanos).toMillis() > 0;
    return again
        ? attempt(body, deadlineNanos)
            .thenCompose(
                answered ->
                    answered.outcome() == null || decidesIds(answered.outcome())
                        ? answer(answered, body, form)
                        : CompletableFuture.completedStage(found))
            .exceptionally(refused -> found)
        : CompletableFuture.completedStage(found);
  }

  private static boolean decidesIds(Outcome outcome) {
    return Arrays.stream(outcome.results())
        .mapToObj(TransferResult::of)
        .allMatch(result -> DECIDED.contains(result) || result.transientResult());
  }

  /** The response from stored records alone, see {@link LostOutcome}. */
  public CompletionStage<Answer> lookUp(
      Body body, List<String> ids, Function<Outcome, Answer> encode) {
    return Deadline.within(
            context.system(),
            lostOutcome.resolve(body, ids, encode),
            Duration.ofMillis(timeouts.outcomeLookupMs()),
            () ->
                TallystickException.of(
                    ErrorKind.OUTCOME_UNKNOWN, "outcome_unknown", "the lookup did not complete"))
        .exceptionally(failure -> LostOutcome.unknown(body, ids));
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
    throw TallystickException.of(
        ErrorKind.FORBIDDEN,
        "submitter_not_authorised",
        "The key lacks permission or is no longer valid. Requests without a key are refused once"
            + " an operator has one.");
  }

  /**
   * Submits the remaining rows directly to the engine: an account actor's response for them would
   * be mistaken for the result of all rows.
   */
  private CompletionStage<Answer> submitRest(
      DecodedRows rows,
      ScopedBody rest,
      Submitter submitter,
      boolean balances,
      long deadlineNanos,
      Function<Outcome, Answer> encode) {
    Function<Outcome, Answer> merged = part -> encode.apply(rest.merge(part));
    if (rest.submitted() == 0) {
      return CompletableFuture.completedFuture(merged.apply(null));
    }
    Body body = rest.toBody(balances, submitter);
    return inTime(context.intake().submit(body, deadlineNanos), deadlineNanos)
        .thenCompose(
            settled -> {
              checkAuthorised(settled);
              return told(body, settled);
            })
        .thenApply(merged)
        .exceptionallyCompose(
            failure ->
                Problem.isOutcomeUnknown(failure)
                    ? lookUp(body, null, merged)
                    : CompletableFuture.completedStage(Problem.from(failure)))
        .thenCompose(
            answer ->
                LostOutcome.isUnknown(answer)
                    // The lookup counts only the remaining rows, the sender all of them.
                    ? lookUp(rows.toBody(balances, submitter), rows.ids(), encode)
                    : CompletableFuture.completedStage(answer));
  }

  /** Rows whose internal id refers to nothing that the submitter may see. */
  private CompletionStage<Set<Integer>> outOfScope(DecodedRows rows, Visibility visibility) {
    List<Integer> internal = rows.internalIdRows();
    return AsyncLoop.ask(internal.size(), i -> exists(rows, internal.get(i), visibility))
        .thenApply(
            exists -> {
              Set<Integer> missing = new HashSet<>();
              for (int i = 0; i < internal.size(); i++) {
                if (!exists.get(i)) {
                  missing.add(internal.get(i));
                }
              }
              return missing;
            });
  }

  /** Accounts and transfers have the id at the same offset. */
  private CompletionStage<Boolean> exists(DecodedRows rows, int row, Visibility visibility) {
    int at = row * Body.RECORD_BYTES;
    long high = TransferRequest.idHigh(rows.records(), at);
    long low = TransferRequest.idLow(rows.records(), at);
    return rows.kind() == BodyKind.TRANSFERS
        ? lookups.transfer(high, low).thenApply(found -> visibility.transfer(found).isPresent())
        : lookups.account(high, low).thenApply(found -> visibility.account(found).isPresent());
  }

  private static Duration remaining(long deadlineNanos) {
    return Duration.ofMillis(TimeUnit.NANOSECONDS.toMillis(deadlineNanos - System.nanoTime()));
  }
}
