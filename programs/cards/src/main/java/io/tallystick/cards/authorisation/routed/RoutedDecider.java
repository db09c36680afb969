package io.tallystick.cards.authorisation.routed;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.tallystick.cards.authorisation.Decider;
import io.tallystick.cards.scheme.card.CardRequest;
import io.tallystick.cards.scheme.card.CardResponse;
import io.tallystick.cards.scheme.event.route.Change;
import io.tallystick.cards.scheme.ledger.Ids;
import io.tallystick.protocol.Id;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;

/** Decides one copy of a message for a range that is routed, or once was. */
final class RoutedDecider implements Decider {
  private final Router router;
  private final Payload payload;
  private final Decider unrouted;
  private boolean isHandedOver;

  /** Set by {@link #respond}. */
  private StepWriter steps;

  /**
   * The message with the type that {@link ArrivalCheck} has found. Set before any step is
   * submitted.
   */
  private CardRequest judged;

  RoutedDecider(Router router, Payload payload, Decider unrouted) {
    this.router = router;
    this.payload = payload;
    this.unrouted = unrouted;
  }

  @Override
  public CompletableFuture<CardResponse> respond(CardRequest request, BooleanSupplier isLate) {
    steps = router.newWriter(isLate);
    Arrival arrival =
        new Arrival(
            request,
            payload,
            router.numbers(),
            () -> {
              isHandedOver = true;
              return unrouted.respond(request, isLate);
            });
    return completedFuture(new ArrivalCheck(router.host(), steps, arrival))
        .thenCompose(ArrivalCheck::judge)
        .thenCompose(
            verdict ->
                verdict
                    .refusal()
                    .map(CompletableFuture::completedFuture)
                    .orElseGet(() -> decide(arrival.as(verdict.type()), isLate)))
        .whenComplete((response, thrown) -> discard());
  }

  private CompletableFuture<CardResponse> decide(Arrival arrival, BooleanSupplier isLate) {
    judged = arrival.request();
    return switch (judged.type()) {
      case REQUEST, PARTIAL, CHECK, INCREMENT ->
          new RequestFlow(router, steps, arrival, isLate).decide();
      case ADVICE, DECLINE_ADVICE -> new AdviceFlow(router, steps, arrival).decide();
      case REVERSAL, REVERSAL_ADVICE -> new ReversalFlow(router, steps, arrival).decide();
    };
  }

  /** Also for an advice or a reversal, which may wait behind a request of its card. */
  @Override
  public Duration extraTime(CardRequest request) {
    return router.host().routedIssuer(request).isPresent()
        ? router.settings().extraTime()
        : Duration.ZERO;
  }

  /** Also a refund, which reserves nothing here but may show on the cardholder's account. */
  @Override
  public boolean isWithdrawnIfLate(CardRequest request) {
    return isHandedOver ? unrouted.isWithdrawnIfLate(request) : request.type().isRequest();
  }

  @Override
  public CompletableFuture<Void> withdraw(CardRequest request) {
    if (isHandedOver) {
      return unrouted.withdraw(request);
    }
    StepWriter writer = router.newWriter();
    return steps.hasSubmitted()
        ? withdraw(judged, writer).thenCompose(done -> writer.noteTurnedAway(request))
        : writer.noteTurnedAway(request);
  }

  private static CompletableFuture<Void> withdraw(CardRequest request, StepWriter writer) {
    Id id = request.key().id(new Ids());
    return writer
        .read(Arrival.key(request, id))
        .thenCompose(own -> own.hasMessage() ? completedFuture(own) : writer.follow(own))
        .thenCompose(
            found -> {
              Optional<Change> change =
                  found.isEmpty()
                      ? Optional.of(new Change.Blocked(false))
                      : found
                          .request(id)
                          .filter(one -> RoutingRules.repeats(request, one.message()))
                          .flatMap(one -> RoutingRules.withdrawal(found, one, request.copy()));
              if (change.isPresent() && RoutingRules.wouldUndoUndecided(found, change.get())) {
                return writer.timeOut(found).thenApply(any -> false);
              }
              return change.isPresent() ? writer.write(found, change.get()) : completedFuture(true);
            })
        .thenCompose(isDone -> isDone ? completedFuture(null) : withdraw(request, writer));
  }

  @Override
  public void discard() {
    payload.erase();
  }
}
