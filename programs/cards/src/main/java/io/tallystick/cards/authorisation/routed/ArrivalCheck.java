package io.tallystick.cards.authorisation.routed;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.tallystick.cards.authorisation.routed.log.RoutedAuthorisation;
import io.tallystick.cards.authorisation.routed.log.RoutedRequest;
import io.tallystick.cards.scheme.card.CardRequest;
import io.tallystick.cards.scheme.card.CardResponse;
import io.tallystick.cards.scheme.event.cardholder.MessageType;
import io.tallystick.cards.scheme.file.Kind;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Finds the type of a routed message, and whether its issuer's dialects can carry it, before
 * anything is recorded. It queries the ledger only for a request that quotes a network id, and for
 * one that it would otherwise refuse.
 */
final class ArrivalCheck {
  private final RouterHost host;
  private final StepWriter steps;
  private final Arrival arrival;
  private final CardRequest message;

  /** The message's type, and its format error if it has one. */
  record Verdict(MessageType type, Optional<CardResponse> refusal) {}

  ArrivalCheck(RouterHost host, StepWriter steps, Arrival arrival) {
    this.host = host;
    this.steps = steps;
    this.arrival = arrival;
    this.message = arrival.request();
  }

  CompletableFuture<Verdict> judge() {
    if (!message.type().isRequest()) {
      // Every dialect can carry what is stored of an advice or a reversal.
      return completedFuture(new Verdict(message.type(), Optional.empty()));
    }
    return message.type() == MessageType.INCREMENT
        ? steps.read(arrival.key().with(message.original().networkId())).thenCompose(this::quoting)
        : verdict(message.type(), host.routedIssuer(message));
  }

  /** A subscription quotes its card check or first payment, but is an authorisation of its own. */
  private CompletableFuture<Verdict> quoting(RoutedAuthorisation quoted) {
    boolean isKnown = quoted.hasMessage();
    boolean isCheck =
        isKnown
            && quoted.message().type() == MessageType.CHECK
            && quoted.message().kind().isDebit();
    if (isCheck || arrival.isPaymentAfter(quoted)) {
      return verdict(
          message.amount() == 0 ? MessageType.CHECK : MessageType.REQUEST,
          host.routedIssuer(message));
    }
    return verdict(
        MessageType.INCREMENT, isKnown ? Optional.of(quoted.issuer()) : host.routedIssuer(message));
  }

  private CompletableFuture<Verdict> verdict(MessageType asked, Optional<String> issuer) {
    boolean isPartial =
        asked == MessageType.REQUEST
            && message.kind() == Kind.SALE
            && arrival.payload().allowsPartial();
    MessageType type = isPartial ? MessageType.PARTIAL : asked;
    Optional<CardResponse> refusal = issuer.flatMap(this::refusal);
    if (refusal.isEmpty()) {
      return completedFuture(new Verdict(type, refusal));
    }
    return steps
        .read(arrival.key())
        .thenCompose(steps::follow)
        .thenApply(own -> new Verdict(type, own.hasMessage() ? refusalOfRepeat(own) : refusal));
  }

  /** A recorded decision stands, even if the range has moved or a dialect has changed since. */
  private Optional<CardResponse> refusalOfRepeat(RoutedAuthorisation own) {
    return own.request(arrival.id()).flatMap(RoutedRequest::decision).isPresent()
        ? Optional.empty()
        : refusal(own.issuer());
  }

  private Optional<CardResponse> refusal(String issuer) {
    return arrival.payload().refusal(host.dialects(issuer));
  }
}
