package io.tallystick.cards.authorisation.kept;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.tallystick.base.Checks;
import io.tallystick.cards.authorisation.AcceptorEvents;
import io.tallystick.cards.authorisation.CardDirectory;
import io.tallystick.cards.authorisation.Decider;
import io.tallystick.cards.authorisation.LedgerCalls;
import io.tallystick.cards.scheme.card.CardAccounts;
import io.tallystick.cards.scheme.card.CardRequest;
import io.tallystick.cards.scheme.card.CardResponse;
import io.tallystick.cards.scheme.card.MessageRows;
import io.tallystick.cards.scheme.event.cardholder.MessageType;
import io.tallystick.cards.scheme.event.cardholder.ResponseCode;
import io.tallystick.client.RowResult;
import io.tallystick.protocol.TransferResult;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;

/** Decides requests on the ledger. A first request costs one chain and no read. Thread-safe. */
public final class Authoriser implements Decider {
  private final LedgerCalls calls;
  private final CardDirectory directory;
  private final InstantSource clock;
  private final AcceptorEvents events;
  private final RecentHolds recent = new RecentHolds();

  public Authoriser(
      LedgerCalls calls, CardDirectory directory, InstantSource clock, AcceptorEvents events) {
    this.calls = calls;
    this.directory = directory;
    this.clock = clock;
    this.events = events;
  }

  @Override
  public boolean isWithdrawnIfLate(CardRequest request) {
    return request.isWithdrawnIfLate();
  }

  @Override
  public CompletableFuture<CardResponse> respond(CardRequest request, BooleanSupplier isLate) {

    if (request.type() == MessageType.DECLINE_ADVICE) {
      return completedFuture(CardResponse.of(ResponseCode.APPROVED));
    }
    if (request.isTooShort() && directory.find(request.key().token()).isEmpty()) {
      return tooShort(request);
    }
    return acknowledged(request, decide(request));
  }

  /**
   * Beside its token, the reason would narrow down the digits that the token hides. So only an
   * advice is recorded, which cannot be declined, and without its token.
   */
  private CompletableFuture<CardResponse> tooShort(CardRequest request) {
    if (request.type() != MessageType.ADVICE) {
      return acknowledged(request, completedFuture(CardResponse.of(ResponseCode.UNKNOWN_CARD)));
    }
    CardRequest advice = request.withoutCard();
    return acknowledged(
        advice, new Copies(sender(), advice).withoutHold(ResponseCode.UNKNOWN_CARD));
  }

  private static CompletableFuture<CardResponse> acknowledged(
      CardRequest request, CompletableFuture<CardResponse> outcome) {
    return request.type().isAdvice()
        ? outcome.thenApply(response -> new MessageRows().acknowledged(request, response))
        : outcome;
  }

  /**
   * Gives up a copy that was not approved in time, once {@link #respond} has ended. Its hold stays
   * if another copy may have been approved. Fails if the outcome is unknown, and is then repeated.
   */
  @Override
  public CompletableFuture<Void> withdraw(CardRequest request) {
    return new Copies(sender(), request).withdraw();
  }

  private MessageSender sender() {
    return new MessageSender(calls, directory, recent, clock);
  }

  private CompletableFuture<CardResponse> decide(CardRequest request) {
    MessageSender sender = sender();
    if (request.type().isReversal()) {
      return new Reversal(sender, request, events).decide().thenApply(this::ofReversal);
    }
    ResponseCode code = directory.screen(request);
    if (code == ResponseCode.EXPIRED_CARD) {
      return calls
          .submit(List.of(directory.wrongExpiries().count(request)))
          .thenCombine(new Copies(sender, request).withoutHold(code), (any, response) -> response);
    }
    if (code == ResponseCode.APPROVED
        && request.type() == MessageType.ADVICE
        && request.kind().isDebit()) {
      return new Advice(sender, request, directory).decide();
    }
    if (code != ResponseCode.APPROVED || request.holdsNothing()) {
      return new Copies(sender, request).withoutHold(code);
    }
    return request.type() == MessageType.INCREMENT
        ? new Increment(sender, request).decide()
        : hold(sender, request);
  }

  private CardResponse ofReversal(ResponseCode code) {
    if (code == ResponseCode.NO_ORIGINAL) {
      events.unmatchedReversal();
    }
    return CardResponse.of(code);
  }

  private CompletableFuture<CardResponse> hold(MessageSender sender, CardRequest request) {
    CardAccounts card = directory.accounts(request.key().token());
    MessageRows rows = new MessageRows();
    MessageRows.Plan plan =
        rows.hold(request, rows.id(request.key()), card, directory.terms(request.acceptance()));
    Copies copies = new Copies(sender, request);
    return directory
        .withinShare(request, () -> sender.submit(plan.rows()))
        .map(
            hold ->
                hold.thenCompose(
                    result ->
                        result.isCreated()
                            ? held(request, card, plan, result, copies)
                            : refused(copies, result)))
        .orElseGet(() -> copies.withoutHold(ResponseCode.LEDGER_UNAVAILABLE));
  }

  private CompletableFuture<CardResponse> held(
      CardRequest request,
      CardAccounts card,
      MessageRows.Plan plan,
      RowResult result,
      Copies copies) {
    long held = request.type() == MessageType.REQUEST ? request.amount() : result.amount();
    Checks.inRange(held, 0, request.amount(), "amount of a hold");
    directory.limits().held(card, held);
    if (request.type() == MessageType.REQUEST) {
      recent.add(plan.rows().get(plan.rows().size() - 1), result.timestampNs());
    }
    CardResponse response = MessageRows.response(plan.event(), plan.networkId(), held);
    return response.code().isApproval()
        ? completedFuture(response)
        : copies.releaseEmpty(card).thenApply(any -> response);
  }

  private static CompletableFuture<CardResponse> refused(Copies copies, RowResult result) {
    if (result.is(TransferResult.EXCEEDS_CREDITS)) {
      return completedFuture(CardResponse.of(ResponseCode.INSUFFICIENT_FUNDS));
    }
    return result.is(TransferResult.TOO_MANY_PENDING)
        ? copies.withoutHold(ResponseCode.LEDGER_UNAVAILABLE)
        : copies.repeated(result);
  }
}
