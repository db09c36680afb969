package io.tallystick.cards.authorisation.kept;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.tallystick.cards.scheme.card.Approval;
import io.tallystick.cards.scheme.card.Authorisation;
import io.tallystick.cards.scheme.card.CardAccounts;
import io.tallystick.cards.scheme.card.CardHistories;
import io.tallystick.cards.scheme.card.CardRequest;
import io.tallystick.cards.scheme.card.CardResponse;
import io.tallystick.cards.scheme.card.CopyRows;
import io.tallystick.cards.scheme.card.MessageRows;
import io.tallystick.cards.scheme.event.cardholder.MessageAnswered;
import io.tallystick.cards.scheme.event.cardholder.ResponseCode;
import io.tallystick.client.RowResult;
import io.tallystick.program.ledger.CardholderAccounts;
import io.tallystick.program.ledger.Settled;
import io.tallystick.protocol.Id;
import io.tallystick.protocol.TransferResult;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Answers a copy of a request that may have had others, and withdraws a copy that was late. */
final class Copies {
  private final MessageSender sender;
  private final CardRequest request;
  private final Id id;

  Copies(MessageSender sender, CardRequest request) {
    this.sender = sender;
    this.request = request;
    this.id = new MessageRows().id(request.key());
  }

  /** Stores a response that holds nothing, unless the request has had another. */
  CompletableFuture<CardResponse> withoutHold(ResponseCode code) {
    MessageRows.Plan plan = new MessageRows().withoutHold(request, code);
    return sender
        .submit(plan.rows())
        .thenCompose(
            result -> result.isCreated() ? completedFuture(plan.response()) : repeated(result));
  }

  /** The response to a request whose chain the ledger refused because an id was in use. */
  CompletableFuture<CardResponse> repeated(RowResult refusal) {
    MessageSender.requireTaken(refusal);
    return stored().thenCompose(row -> row.map(this::repeated).orElseGet(() -> refused(refusal)));
  }

  private CompletableFuture<CardResponse> refused(RowResult refusal) {
    return sender
        .read(ledger -> ledger.refusedAmount(id))
        .thenApply(
            amount ->
                CardResponse.of(
                    amount.orElseThrow(() -> MessageRows.unexpected(refusal)) == request.amount()
                        ? ResponseCode.INSUFFICIENT_FUNDS
                        : ResponseCode.DUPLICATE_KEY));
  }

  /** The same for the transfer that has taken the request's id. */
  CompletableFuture<CardResponse> repeated(Settled stored) {
    if (!isOnCard(stored)) {
      return completedFuture(MessageRows.repeated(request, stored, Optional.empty()));
    }
    return authorisation(stored).thenCompose(found -> keep(stored, found));
  }

  private CompletableFuture<CardResponse> keep(Settled stored, Authorisation found) {
    CardResponse response = MessageRows.repeated(request, stored, Optional.of(found));
    if (found.isDeclined() && found.isOpen()) {
      return releaseEmpty(found.accounts()).thenApply(any -> response);
    }
    Approval approval = found.approval(id).orElseThrow();
    if (!response.code().isApproval()
        || !found.isOpen()
        || approval.copies().isKeptFor(request.copy())) {
      return completedFuture(response);
    }
    return sender
        .submit(List.of(new CopyRows().repeated(request, found, approval)))
        .thenCompose(
            result -> {
              if (result.isCreated()) {
                return completedFuture(response);
              }
              MessageSender.requireTaken(result);
              return repeated(stored);
            });
  }

  /** Voids a partial approval of 0. Any refusal means that it has ended already. */
  CompletableFuture<RowResult> releaseEmpty(CardAccounts accounts) {
    return sender
        .read(ledger -> ledger.publicId(id))
        .thenCompose(
            hold -> sender.submit(List.of(new MessageRows().releaseEmpty(id, accounts, hold))));
  }

  /**
   * Records that this copy was not approved, whatever its chains have done or may still do. Safe to
   * repeat.
   */
  CompletableFuture<Void> withdraw() {
    return stored()
        .thenCompose(
            stored -> {
              if (stored.isEmpty()) {
                return withdrawBeforeArrival();
              }
              boolean mayHold =
                  isOnCard(stored.get())
                      && request.repeats(MessageAnswered.read(stored.get()).orElseThrow());
              return mayHold ? withdraw(stored.get()) : completedFuture(null);
            });
  }

  private CompletableFuture<Void> withdrawBeforeArrival() {
    return sender
        .submit(List.of(new CopyRows().beforeArrival(request)))
        .thenCompose(
            result -> {
              if (result.isCreated() || result.is(TransferResult.ID_ALREADY_FAILED)) {
                return completedFuture(null);
              }
              MessageSender.requireTaken(result);
              return withdraw();
            });
  }

  private CompletableFuture<Void> withdraw(Settled stored) {
    return authorisation(stored).thenCompose(found -> withdraw(stored, found));
  }

  private CompletableFuture<Void> withdraw(Settled stored, Authorisation found) {
    Approval approval = found.approval(id).orElseThrow();
    if (!found.isOpen() || !approval.copies().awaitsWithdrawalOf(request.copy())) {
      return completedFuture(null);
    }
    CopyRows.Withdrawal plan = new CopyRows().late(request, found, approval, sender.nowNs());
    return sender
        .change(found, plan.rows(), -plan.released())
        .thenCompose(
            result -> {
              if (result.isCreated()) {
                return completedFuture(null);
              }
              if (!MessageRows.isOvertaken(result)) {
                MessageSender.requireTaken(result);
              }
              return withdraw(stored);
            });
  }

  /** The transfer that has taken the request's id; empty if none has, or a refusal. */
  CompletableFuture<Optional<Settled>> stored() {
    return sender.read(ledger -> ledger.findAnyCode(id));
  }

  /** The authorisation of a message that is {@linkplain #isOnCard on its card}. */
  CompletableFuture<Authorisation> authorisation(Settled stored) {
    long fromNs = CardHistories.reachNs(stored.time());
    String acquirer = MessageAnswered.read(stored).orElseThrow().acquirer();
    return sender
        .history(histories -> histories.backTo(request.key().token(), fromNs, id))
        .thenCompose(
            history ->
                history
                    .find(acquirer, id)
                    .map(CompletableFuture::completedFuture)
                    // A node that is behind may have answered this read.
                    .orElseGet(() -> authorisation(stored)));
  }

  /** Whether a message began or changed an authorisation. */
  static boolean isOnCard(Settled message) {
    return CardholderAccounts.includes(message.movement().debit());
  }
}
