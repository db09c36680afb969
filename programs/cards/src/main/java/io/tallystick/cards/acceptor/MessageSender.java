package io.tallystick.cards.acceptor;

import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import io.tallystick.cards.card.Authorisation;
import io.tallystick.cards.card.CardAccounts;
import io.tallystick.cards.card.CardRequest;
import io.tallystick.cards.card.CardResponse;
import io.tallystick.cards.card.MessageRows;
import io.tallystick.cards.card.ResponseCode;
import io.tallystick.cards.flow.CardHistories;
import io.tallystick.client.RowResult;
import io.tallystick.program.ledger.CardholderAccounts;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Ops;
import io.tallystick.program.ledger.Posting;
import io.tallystick.program.ledger.Settled;
import io.tallystick.protocol.Id;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/** Submits the chains of messages, and reads the response of one that was sent before. */
final class MessageSender {
  static final String TOO_MANY_HOLDS = "too_many_pending";

  private final Ledger ledger;
  private final RowBatcher batcher;
  private final Executor readers;
  private final CardHistories histories;

  MessageSender(Ledger ledger, RowBatcher batcher, Executor readers) {
    this.ledger = ledger;
    this.batcher = batcher;
    this.readers = readers;
    this.histories = new CardHistories(ledger);
  }

  /** The result of the row that broke the chain; if none did, that of its last row. */
  CompletableFuture<RowResult> submit(List<Posting> chain) {
    return batcher
        .submit(chain)
        .thenApply(
            rows -> rows.get(0).isCreated() ? rows.get(rows.size() - 1) : Ops.decisive(rows));
  }

  /** Whether a row's id was in use before. */
  static boolean isTaken(RowResult row) {
    return row.result().startsWith(RowResult.EXISTS)
        || row.result().equals(RowResult.ID_ALREADY_FAILED);
  }

  /** Runs work that reads the ledger, or waits for it. */
  CompletableFuture<CardResponse> blocking(Supplier<CardResponse> work) {
    return CompletableFuture.supplyAsync(work, readers);
  }

  /** Stores a response that holds nothing, unless the request has had another. */
  CompletableFuture<CardResponse> withoutHold(CardRequest request, ResponseCode code) {
    MessageRows.Plan plan = new MessageRows().withoutHold(request, code);
    return submit(plan.rows())
        .thenCompose(
            result ->
                result.isCreated()
                    ? CompletableFuture.completedFuture(
                        MessageRows.response(plan.note(), plan.networkId(), 0))
                    : blocking(() -> repeated(request, result)));
  }

  /** The same for work that is {@link #blocking}, and so must not wait for another reader. */
  CardResponse decline(CardRequest request, ResponseCode code) {
    RowResult result = submit(new MessageRows().withoutHold(request, code).rows()).join();
    return result.isCreated() ? CardResponse.of(code) : repeated(request, result);
  }

  /** The response to a request whose chain the ledger refused because an id was in use. */
  CardResponse repeated(CardRequest request, RowResult refusal) {
    if (!isTaken(refusal)) {
      throw unexpected(refusal);
    }
    Id id = new MessageRows().id(request.key());
    Optional<Settled> stored = ledger.find(id);
    if (stored.isEmpty()) {
      boolean isSame =
          ledger.refusedAmount(id).orElseThrow(() -> unexpected(refusal)) == request.amount();
      return CardResponse.of(isSame ? ResponseCode.INSUFFICIENT_FUNDS : ResponseCode.DUPLICATE_KEY);
    }
    Settled row = stored.get();
    Optional<Authorisation> found = Optional.empty();
    if (CardholderAccounts.includes(row.movement().debit())) {
      long fromNs = CardHistories.reachNs(row.time());
      found = histories.backTo(request.key().token(), fromNs, id).find(request.acquirer(), id);
    }
    found
        .filter(one -> one.isDeclined() && one.isOpen())
        .ifPresent(one -> releaseEmpty(id, one.accounts()));
    return MessageRows.repeated(request, row, found);
  }

  /** Voids a partial approval of 0. Any refusal means that it has ended already. */
  void releaseEmpty(Id id, CardAccounts accounts) {
    submit(List.of(new MessageRows().releaseEmpty(id, accounts, ledger.publicId(id)))).join();
  }

  static TallystickException unexpected(RowResult refusal) {
    return TallystickException.of(
        ErrorKind.UNPROCESSABLE,
        "transfer_refused",
        "the ledger refused a transfer: " + refusal.result());
  }
}
