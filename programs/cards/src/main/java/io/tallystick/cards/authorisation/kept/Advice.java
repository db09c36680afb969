package io.tallystick.cards.authorisation.kept;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.tallystick.cards.authorisation.CardDirectory;
import io.tallystick.cards.scheme.card.Approval;
import io.tallystick.cards.scheme.card.Authorisation;
import io.tallystick.cards.scheme.card.CardAccounts;
import io.tallystick.cards.scheme.card.CardHistory;
import io.tallystick.cards.scheme.card.CardRequest;
import io.tallystick.cards.scheme.card.CardResponse;
import io.tallystick.cards.scheme.card.CompletionRule;
import io.tallystick.cards.scheme.card.CompletionRule.Match;
import io.tallystick.cards.scheme.card.MessageRows;
import io.tallystick.cards.scheme.card.PresentedSales;
import io.tallystick.cards.scheme.event.cardholder.MessageAnswered;
import io.tallystick.cards.scheme.event.cardholder.MessageKey;
import io.tallystick.cards.scheme.event.cardholder.MessageType;
import io.tallystick.cards.scheme.event.cardholder.ResponseCode;
import io.tallystick.client.RowResult;
import io.tallystick.client.Transfer;
import io.tallystick.program.ledger.Settled;
import io.tallystick.protocol.Id;
import io.tallystick.protocol.TransferResult;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * Decides the advice of a debit that was approved elsewhere. If it names an open authorisation, it
 * is a completion and replaces that hold. If that request has yet to arrive, the completion holds
 * under its key, so the request holds nothing. Any other advice gets a hold of its own, unless its
 * sale has cleared.
 */
final class Advice {
  private final MessageSender sender;
  private final CardRequest advice;
  private final CardDirectory directory;
  private final Copies copies;
  private final Id id;

  Advice(MessageSender sender, CardRequest advice, CardDirectory directory) {
    this.sender = sender;
    this.advice = advice;
    this.directory = directory;
    this.copies = new Copies(sender, advice);
    this.id = new MessageRows().id(advice.key());
  }

  CompletableFuture<CardResponse> decide() {
    return decide(this::beforeRequest);
  }

  private CompletableFuture<CardResponse> decide(
      Supplier<CompletableFuture<CardResponse>> withoutOriginal) {
    if (!namesOriginal() && !new CompletionRule(advice).mayMatch()) {
      return hold();
    }
    long networkId = advice.original().networkId();
    return sender
        .history(histories -> histories.backTo(advice.key().token(), sender.reachNs(), networkId))
        .thenCompose(history -> original(history).map(this::complete).orElseGet(withoutOriginal));
  }

  private boolean namesOriginal() {
    return advice.original().networkId() != 0 || !advice.original().stan().isEmpty();
  }

  private Optional<Match<Authorisation>> original(CardHistory history) {
    return named(history)
        .map(found -> new Match<>(found, /* repeatsIncrement= */ false))
        .or(() -> history.completedBy(advice))
        .filter(one -> !one.authorisation().isDeclined() && !one.authorisation().id().equals(id));
  }

  private Optional<Authorisation> named(CardHistory history) {
    if (!namesOriginal()) {
      return Optional.empty();
    }
    Id byKey = new MessageRows().id(keyWithOriginalStan());
    return history
        .find(advice.acquirer(), advice.original().networkId())
        .or(() -> history.original(advice, byKey).map(CardHistory.Named::authorisation));
  }

  private MessageKey keyWithOriginalStan() {
    return advice.key().withStan(advice.original().stan());
  }

  private CompletableFuture<CardResponse> beforeRequest() {
    MessageKey key = advice.original().key().orElseGet(this::keyWithOriginalStan);
    if (key.stan().isEmpty() || key.equals(advice.key())) {
      return hold();
    }
    MessageRows rows = new MessageRows();
    CardRequest inPlace = advice.asOriginal(key);
    MessageRows.Plan held = rows.beforeRequest(advice, holdPlan(inPlace, rows.id(key)));
    MessageRows.Plan unheld =
        rows.beforeRequest(advice, rows.withoutHold(inPlace, ResponseCode.APPROVED));
    return submitHold(held, () -> sender.submit(unheld.rows()))
        // The request has just arrived or was declined, or this is a repeat.
        .thenCompose(
            result ->
                MessageSender.isTaken(result) ? decide(this::hold) : underOwnId(held, result));
  }

  private CompletableFuture<CardResponse> complete(Match<Authorisation> match) {
    Authorisation found = match.authorisation();
    if (found.presented() > 0 || (match.repeatsIncrement() && found.isOpen())) {
      MessageRows.Plan plan = new MessageRows().withoutChange(advice, found);
      return sender.submit(plan.rows()).thenCompose(result -> underOwnId(plan, result));
    }
    if (!found.isOpen()) {
      return hold();
    }
    MessageRows.Plan plan = new MessageRows().completion(advice, id, found, sender.nowNs());
    return sender
        .change(found, plan.rows(), plan.heldChange())
        .thenCompose(
            result -> MessageRows.isOvertaken(result) ? decide() : underOwnId(plan, result));
  }

  private CompletableFuture<CardResponse> hold() {
    MessageRows.Plan plan = holdPlan(advice, id);
    return submitHold(
            plan,
            () ->
                sender.submit(new MessageRows().withoutHold(advice, ResponseCode.APPROVED).rows()))
        .thenCompose(result -> underOwnId(plan, result));
  }

  private CardAccounts card() {
    return directory.accounts(advice.key().token());
  }

  private MessageRows.Plan holdPlan(CardRequest message, Id row) {
    return new MessageRows().hold(message, row, card(), directory.terms(advice.acceptance()));
  }

  /**
   * Submits a first hold.
   *
   * @param instead runs if there is nothing to hold, the issuer has left, the sale has cleared, or
   *     the acquirer has reached its share of the holds
   */
  private CompletableFuture<RowResult> submitHold(
      MessageRows.Plan plan, Supplier<CompletableFuture<RowResult>> instead) {
    CardAccounts card = card();
    if (advice.holdsNothing() || directory.tables().members().get(card.issuer()).left()) {
      return instead.get();
    }
    Supplier<CompletableFuture<RowResult>> hold =
        () ->
            sender
                .submit(plan.rows())
                .thenApply(
                    result -> {
                      directory.limits().held(card, result.isCreated() ? result.amount() : 0);
                      return result;
                    });
    long nowNs = sender.nowNs();
    return sender
        .read(ledger -> new PresentedSales(ledger, advice, nowNs).includeKept(card))
        .thenCompose(
            isPresented ->
                isPresented
                    ? instead.get()
                    : directory.withinShare(advice, hold).orElseGet(instead));
  }

  private CompletableFuture<CardResponse> underOwnId(MessageRows.Plan plan, RowResult result) {
    if (result.isCreated()) {
      return completedFuture(plan.response());
    }
    if (result.is(TransferResult.TOO_MANY_PENDING)) {
      return copies.withoutHold(ResponseCode.LEDGER_UNAVAILABLE);
    }
    MessageSender.requireTaken(result);
    return copies
        .stored()
        .thenCompose(stored -> stored.map(this::underTakenKey).orElseGet(this::holdBesideRequest));
  }

  /** A repeat, or a switch has approved a request in stand-in and kept its key. */
  private CompletableFuture<CardResponse> underTakenKey(Settled stored) {
    MessageAnswered event = MessageAnswered.read(stored).orElseThrow();
    boolean isReversedByAcquirer =
        event.type().isReversal() && stored.data().data32() == CardRequest.NEVER_WITHDRAWN;
    if (event.type() == MessageType.ADVICE || isReversedByAcquirer) {
      return completedFuture(MessageRows.response(event, stored.data().data64(), 0));
    }
    return Copies.isOnCard(stored)
        ? copies.authorisation(stored).thenCompose(found -> afterRequest(stored, event, found))
        : holdBesideRequest();
  }

  private CompletableFuture<CardResponse> afterRequest(
      Settled stored, MessageAnswered request, Authorisation found) {
    Approval approval = found.approval(id).orElseThrow();
    boolean isHeldByAdvice = found.id().equals(id) && found.request().type() == MessageType.ADVICE;
    if (isHeldByAdvice || approval.isReversed() || found.presented() > 0) {
      return completedFuture(found.response());
    }
    if (found.isDeclined()) {
      return copies.releaseEmpty(found.accounts()).thenCompose(any -> holdBesideRequest());
    }
    if (approval.isWithdrawn()) {
      return holdBesideRequest();
    }
    if (advice.repeats(request)) {
      // The request's hold backs the advice, unless it has just been withdrawn.
      return found.isOpen() && (!approval.isIncrement() || approval.remains() > 0)
          ? copies
              .repeated(stored)
              .thenCompose(
                  response ->
                      response.code().isApproval()
                          ? completedFuture(response)
                          : underTakenKey(stored))
          : completedFuture(found.response());
    }
    if (approval.isIncrement()) {
      return completedFuture(found.response());
    }
    if (!found.isOpen()) {
      boolean hasExpired = found.status() == Authorisation.Status.EXPIRED && !found.isContinued();
      return hasExpired ? holdBesideRequest() : completedFuture(found.response());
    }
    MessageRows rows = new MessageRows();
    MessageRows.Plan plan = rows.completion(advice, rows.besideRequest(id), found, sender.nowNs());
    return sender
        .change(found, plan.rows(), plan.heldChange())
        .thenCompose(
            result ->
                MessageRows.isOvertaken(result)
                    ? underTakenKey(stored)
                    : completedFuture(besideRequest(plan, result)));
  }

  /** The request of its key holds nothing, and has used up the key's id. */
  private CompletableFuture<CardResponse> holdBesideRequest() {
    MessageRows rows = new MessageRows();
    MessageRows.Plan plan = holdPlan(advice, rows.besideRequest(id));
    RowResult nothingToBook = new RowResult(RowResult.EXISTS, 0, Transfer.NO_AMOUNT, "");
    return submitHold(plan, () -> completedFuture(nothingToBook))
        .thenApply(result -> besideRequest(plan, result));
  }

  private static CardResponse besideRequest(MessageRows.Plan plan, RowResult result) {
    if (!result.isCreated() && !MessageSender.isTaken(result)) {
      throw MessageRows.unexpected(result);
    }
    return plan.response();
  }
}
