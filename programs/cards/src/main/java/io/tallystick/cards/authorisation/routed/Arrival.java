package io.tallystick.cards.authorisation.routed;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.tallystick.cards.authorisation.routed.log.RoutedAuthorisation;
import io.tallystick.cards.scheme.card.CardRequest;
import io.tallystick.cards.scheme.card.CardResponse;
import io.tallystick.cards.scheme.event.cardholder.MessageKey;
import io.tallystick.cards.scheme.event.cardholder.MessageType;
import io.tallystick.cards.scheme.event.route.Change;
import io.tallystick.cards.scheme.event.route.RouteKey;
import io.tallystick.cards.scheme.event.route.Way;
import io.tallystick.cards.scheme.file.WireNames;
import io.tallystick.cards.scheme.ledger.Ids;
import io.tallystick.cards.scheme.table.HoldTerms;
import io.tallystick.protocol.Id;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** One copy of an acquirer's message, while it is being decided. */
final class Arrival {
  private final CardRequest request;
  private final Payload payload;
  private final NumberMemory numbers;
  private final Supplier<CompletableFuture<CardResponse>> unrouted;
  private final Id id;
  private Optional<CompletableFuture<Void>> stored = Optional.empty();

  Arrival(
      CardRequest request,
      Payload payload,
      NumberMemory numbers,
      Supplier<CompletableFuture<CardResponse>> unrouted) {
    this.request = request;
    this.payload = payload;
    this.numbers = numbers;
    this.unrouted = unrouted;
    this.id = request.key().id(new Ids());
  }

  /** Where the message with an id is recorded, or else redirected. */
  static RouteKey key(CardRequest request, Id message) {
    return new RouteKey(request.key().token(), request.acquirer(), MessageKey.networkId(message));
  }

  RouteKey key() {
    return key(request, id);
  }

  /** The key that follows from element 90 alone, for the card and acquirer of a message. */
  static RouteKey alias(CardRequest message, String stan, String transmission) {
    return key(
        message,
        new Ids().of("route-alias/" + message.key().token() + '/' + stan + '/' + transmission));
  }

  /** The place of an advice that shares its key with a request. */
  RouteKey keyBesideRequest() {
    return key(request, MessageKey.part(id, WireNames.of(request.type()), new Ids()));
  }

  CardRequest request() {
    return request;
  }

  Payload payload() {
    return payload;
  }

  Id id() {
    return id;
  }

  /** The step that adds it to a log, whose way it keeps. */
  Change.Received received(RoutedAuthorisation log, String issuer, String refusal, Router router) {
    HoldTerms terms = router.host().terms(request.acceptance());
    // An advice cannot be declined, so an issuer that has not switched gets it in the form it
    // knows.
    Way ofIssuer = router.host().hasSwitched(issuer) ? Way.FORWARDED : Way.REBUILT;
    Way way = log.hasMessage() ? log.first().way() : ofIssuer;
    return new Change.Received(
        payload.stored(request, id, issuer),
        refusal,
        terms.seconds(),
        terms.tolerancePpm(),
        way,
        (int) router.settings().extraTime().toSeconds(),
        payload.details(way));
  }

  /**
   * Whether it is a subscription's next payment, which does not continue the one that it quotes.
   */
  boolean isPaymentAfter(RoutedAuthorisation quoted) {
    // An increment or a completion may use a stored card too, but keeps the reference or the code.
    String code = request.authorisationCode().strip();
    return payload.isPaidWithStoredCard()
        && quoted
            .requests()
            .noneMatch(
                one ->
                    one.message().origin().rrn().equals(request.key().rrn())
                        || (!code.isEmpty() && code.equals(one.authorisationCode())));
  }

  Arrival as(MessageType type) {
    return type == request.type()
        ? this
        : new Arrival(request.as(type), payload, numbers, unrouted);
  }

  /** Runs a step that may come to owe a message, once the card number is stored. */
  <T> CompletableFuture<T> withNumberStored(Supplier<CompletableFuture<T>> step) {
    if (stored.isEmpty()) {
      stored =
          Optional.of(
              completedFuture(request.key().token())
                  .thenCompose(token -> numbers.store(token, payload.cardNumber())));
    }
    return stored.get().thenCompose(done -> step.get());
  }

  /** Hands it over: its range is no longer routed, and it continues nothing that was. */
  CompletableFuture<CardResponse> decideUnrouted() {
    return payload.keptRefusal().map(CompletableFuture::completedFuture).orElseGet(unrouted);
  }
}
