package io.tallystick.api.endpoint.submission;

import io.tallystick.api.decode.DecodedRows;
import io.tallystick.api.endpoint.AsyncLoop;
import io.tallystick.api.endpoint.Deadline;
import io.tallystick.api.endpoint.EdgeContext;
import io.tallystick.api.endpoint.LedgerCodes;
import io.tallystick.api.endpoint.Visibility;
import io.tallystick.api.http.Answer;
import io.tallystick.api.http.Problem;
import io.tallystick.participant.Submitter;
import io.tallystick.protocol.TransferRequest;
import io.tallystick.settlement.Body;
import io.tallystick.settlement.BodyKind;
import io.tallystick.settlement.Lookups;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Submits the rows of a JSON body. It first resolves their ledger codes, and sets aside the rows
 * whose internal ids the submitter may not see.
 */
public final class RowSubmissions {
  private final EdgeContext context;
  private final Lookups lookups;
  private final LedgerCodes ledgerCodes;
  private final Submissions submissions;
  private final BodySender bodySender;
  private final Responses responses;
  private final OutcomeLookup outcomes;

  public RowSubmissions(EdgeContext context, MemberLookup members, WaitingResponder waiting) {
    this.context = context;
    this.lookups = context.lookups();
    this.ledgerCodes = new LedgerCodes(lookups);
    this.submissions = new Submissions(context, members, waiting);
    this.bodySender = new BodySender(context);
    this.responses = new Responses(context, members, waiting);
    this.outcomes = new OutcomeLookup(context, members);
  }

  public CompletionStage<Answer> submit(
      DecodedRows rows,
      Submitter submitter,
      boolean balances,
      long deadlineNanos,
      OutcomeEncoder encoder) {
    if (rows.unknownLedgers().isEmpty() && rows.internalIdRows().isEmpty()) {
      return submissions.submit(
          rows.toBody(balances, submitter), rows.ids(), deadlineNanos, encoder);
    }
    CompletionStage<Set<Integer>> checked =
        ledgerCodes
            .resolve(rows)
            .thenCompose(known -> outOfScope(known, new Visibility(submitter)));
    return Deadline.within(
            context.system(), checked, Deadline.remaining(deadlineNanos), Deadline::readTimedOut)
        .thenCompose(
            outOfScope ->
                outOfScope.isEmpty()
                    ? submissions.submit(
                        rows.toBody(balances, submitter), rows.ids(), deadlineNanos, encoder)
                    : submitRest(
                        rows,
                        new ScopedBody(rows, outOfScope),
                        submitter,
                        balances,
                        deadlineNanos,
                        encoder));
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
      OutcomeEncoder encoder) {
    OutcomeEncoder merged = part -> encoder.encode(rest.merge(part));
    if (rest.submitted() == 0) {
      return CompletableFuture.completedFuture(merged.encode(null));
    }
    Body body = rest.toBody(balances, submitter);
    return bodySender
        .sendPastActors(body, deadlineNanos)
        .thenCompose(
            settled -> {
              Responses.checkAuthorised(settled);
              return responses.resolveChains(body, settled);
            })
        .thenApply(merged::encode)
        .exceptionallyCompose(
            failure ->
                Problem.isOutcomeUnknown(failure)
                    ? outcomes.lookUp(body, null, merged)
                    : CompletableFuture.completedStage(Problem.from(failure)))
        .thenCompose(
            answer ->
                LostOutcome.isUnknown(answer)
                    // The lookup counts only the remaining rows, the sender all of them.
                    ? outcomes.lookUp(rows.toBody(balances, submitter), rows.ids(), encoder)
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
}
