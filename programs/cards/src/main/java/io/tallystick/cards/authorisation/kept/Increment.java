package io.tallystick.cards.authorisation.kept;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.tallystick.cards.scheme.card.Authorisation;
import io.tallystick.cards.scheme.card.CardRequest;
import io.tallystick.cards.scheme.card.CardResponse;
import io.tallystick.cards.scheme.card.MessageRows;
import io.tallystick.cards.scheme.event.cardholder.ResponseCode;
import io.tallystick.cards.scheme.file.Tcf;
import io.tallystick.client.RowResult;
import io.tallystick.protocol.TransferResult;
import java.util.concurrent.CompletableFuture;

/** Decides a request that raises a hold. */
final class Increment {
  private final MessageSender sender;
  private final CardRequest request;
  private final Copies copies;

  Increment(MessageSender sender, CardRequest request) {
    this.sender = sender;
    this.request = request;
    this.copies = new Copies(sender, request);
  }

  CompletableFuture<CardResponse> decide() {
    return sender
        .recent(request, request.original().networkId())
        .thenCompose(
            found -> found.filter(this::isValidFor).map(this::raise).orElseGet(this::byHistory));
  }

  private boolean isValidFor(Authorisation found) {
    return request.amount() > 0 && found.authorised() + request.amount() <= Tcf.AMOUNT_MAX;
  }

  private CompletableFuture<CardResponse> byHistory() {
    long networkId = request.original().networkId();
    return sender
        .history(histories -> histories.backTo(request.key().token(), sender.reachNs(), networkId))
        .thenCompose(
            history ->
                history
                    .find(request.acquirer(), networkId)
                    .map(this::raise)
                    .orElseGet(() -> copies.withoutHold(ResponseCode.NO_ORIGINAL)));
  }

  private CompletableFuture<CardResponse> raise(Authorisation found) {
    if (!found.isOpen() || found.isDeclined()) {
      return copies.withoutHold(ResponseCode.ALREADY_ENDED);
    }
    if (!isValidFor(found)) {
      return copies.withoutHold(ResponseCode.INVALID_AMOUNT);
    }
    MessageRows.Plan plan = new MessageRows().increment(request, found, sender.nowNs());
    return sender
        .change(found, plan.rows(), plan.heldChange())
        .thenCompose(
            result -> result.isCreated() ? completedFuture(plan.response()) : refused(result));
  }

  private CompletableFuture<CardResponse> refused(RowResult result) {
    // The refusal of an interrupted attempt has used up the new hold's id.
    if (result.is(TransferResult.EXCEEDS_CREDITS) || result.is(TransferResult.ID_ALREADY_FAILED)) {
      return copies.withoutHold(ResponseCode.INSUFFICIENT_FUNDS);
    }
    if (result.is(TransferResult.TOO_MANY_PENDING)) {
      return copies.withoutHold(ResponseCode.LEDGER_UNAVAILABLE);
    }
    return MessageRows.isOvertaken(result) ? decide() : copies.repeated(result);
  }
}
