package io.tallystick.cards.acceptor;

import io.tallystick.base.Checks;
import io.tallystick.base.DaemonThreads;
import io.tallystick.cards.card.Acceptance;
import io.tallystick.cards.card.CardAccounts;
import io.tallystick.cards.card.CardRequest;
import io.tallystick.cards.card.CardResponse;
import io.tallystick.cards.card.MessageRows;
import io.tallystick.cards.card.MessageType;
import io.tallystick.cards.card.ResponseCode;
import io.tallystick.cards.table.HoldTerms;
import io.tallystick.client.RowResult;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Treasury;
import java.time.InstantSource;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** Decides requests on the ledger. A first request costs one chain and no read. Thread-safe. */
public final class Authoriser implements AutoCloseable {
  /** Threads for increments, reversals and repeats, which wait for the ledger twice or more. */
  private static final int READERS = 32;

  private final CardDirectory directory;
  private final RowBatcher batcher;
  private final MessageSender sender;
  private final HoldChanges changes;

  /** Its queue is bounded by {@link Deadlines#UNFINISHED_MAX}. */
  private final ExecutorService readers =
      Executors.newFixedThreadPool(READERS, new DaemonThreads("card-reader"));

  public Authoriser(Ledger ledger, CardDirectory directory, InstantSource clock) {
    this.directory = directory;
    this.batcher = new RowBatcher(ledger);
    this.sender = new MessageSender(ledger, batcher, readers);
    this.changes = new HoldChanges(ledger, sender, directory.limits(), clock);
  }

  /** Completes once the outcome is on the ledger; fails if it is unknown. */
  public CompletableFuture<CardResponse> respond(CardRequest request) {
    CompletableFuture<CardResponse> outcome = decide(request);
    return request.type().isAdvice()
        ? outcome.thenApply(response -> new MessageRows().acknowledged(request, response))
        : outcome;
  }

  private CompletableFuture<CardResponse> decide(CardRequest request) {
    if (request.type().isReversal()) {
      return sender.blocking(() -> changes.reverse(request));
    }
    ResponseCode code = directory.screen(request);
    if (code != ResponseCode.APPROVED || request.holdsNothing()) {
      return sender.withoutHold(request, code);
    }
    if (request.type() == MessageType.INCREMENT) {
      return sender.blocking(() -> changes.increment(request));
    }
    CardAccounts card = directory.accounts(request.key().token());
    Acceptance acceptance = request.acceptance();
    HoldTerms terms = directory.tables().holds().terms(acceptance.mcc(), acceptance.entry());
    MessageRows.Plan plan = new MessageRows().hold(request, card, terms);
    return sender.submit(plan.rows()).thenCompose(result -> held(request, card, plan, result));
  }

  private CompletableFuture<CardResponse> held(
      CardRequest request, CardAccounts card, MessageRows.Plan plan, RowResult result) {
    if (result.isCreated()) {
      long held = request.type() == MessageType.REQUEST ? request.amount() : result.amount();
      Checks.inRange(held, 0, request.amount(), "amount of a hold");
      directory.limits().held(card, held);
      CardResponse response = MessageRows.response(plan.note(), plan.networkId(), held);
      return response.code().isApproval()
          ? CompletableFuture.completedFuture(response)
          : sender.blocking(
              () -> {
                sender.releaseEmpty(plan.id(), card);
                return response;
              });
    }
    return switch (result.result()) {
      case Treasury.EXCEEDS_CREDITS ->
          CompletableFuture.completedFuture(CardResponse.of(ResponseCode.INSUFFICIENT_FUNDS));
      case MessageSender.TOO_MANY_HOLDS ->
          sender.withoutHold(request, ResponseCode.LEDGER_UNAVAILABLE);
      default -> sender.blocking(() -> sender.repeated(request, result));
    };
  }

  @Override
  public void close() {
    readers.shutdownNow();
    batcher.close();
  }
}
