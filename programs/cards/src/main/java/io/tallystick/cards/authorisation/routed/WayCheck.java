package io.tallystick.cards.authorisation.routed;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.tallystick.cards.authorisation.routed.log.RoutedAuthorisation;
import io.tallystick.cards.scheme.card.CardRequest;
import io.tallystick.cards.scheme.card.CardResponse;
import io.tallystick.cards.scheme.event.cardholder.MessageType;
import io.tallystick.cards.scheme.event.route.Way;
import io.tallystick.cards.scheme.file.Kind;
import io.tallystick.iso8583.Dialect;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Reads a message by the rules of its {@link Way}, before anything is recorded. It queries the
 * ledger only for a request that quotes a network id, and for a message that it would otherwise
 * refuse: that may continue an authorisation from before a member changed its choice.
 */
final class WayCheck {
  private final RouterHost host;
  private final StepWriter steps;
  private final Arrival arrival;
  private final CardRequest message;
  private final Optional<String> issuer;
  private final Way current;

  /** The message's type in its way, and its format error if it has one. */
  record Verdict(MessageType type, Optional<CardResponse> refusal) {}

  WayCheck(RouterHost host, StepWriter steps, Arrival arrival) {
    this.host = host;
    this.steps = steps;
    this.arrival = arrival;
    this.message = arrival.request();
    this.issuer = host.routedIssuer(message);
    this.current = issuer.map(arrival::way).orElse(Way.REBUILT);
  }

  CompletableFuture<Verdict> judge() {
    if (message.type() == MessageType.INCREMENT) {
      return steps
          .read(arrival.key().with(message.original().networkId()))
          .thenApply(this::quoting);
    }
    Verdict asNew = asNew();
    return asNew.refusal().isEmpty()
        ? completedFuture(asNew)
        : continued().thenApply(found -> found.map(this::within).orElse(asNew));
  }

  /** A subscription quotes its card check or first payment, but is an authorisation of its own. */
  private Verdict quoting(RoutedAuthorisation quoted) {
    boolean isKnown = quoted.hasMessage();
    boolean isForwarded =
        current == Way.FORWARDED || (isKnown && quoted.first().way() == Way.FORWARDED);
    boolean isCheck =
        isKnown
            && quoted.message().type() == MessageType.CHECK
            && quoted.message().kind().isDebit();
    if (!isForwarded || !(isCheck || arrival.isPaymentAfter(quoted))) {
      return isKnown ? within(quoted) : asNew();
    }
    return verdict(
        message.amount() == 0 ? MessageType.CHECK : MessageType.REQUEST, current, issuer);
  }

  private CompletableFuture<Optional<RoutedAuthorisation>> continued() {
    return steps
        .read(arrival.key())
        .thenCompose(steps::follow)
        .thenCompose(
            own ->
                own.hasMessage() || isRequest()
                    ? completedFuture(Optional.of(own).filter(RoutedAuthorisation::hasMessage))
                    : new Originals(steps, arrival, host.now())
                        .find()
                        .thenApply(named -> named.map(Originals.Found::authorisation)));
  }

  private Verdict asNew() {
    return verdict(message.type(), current, issuer);
  }

  private Verdict within(RoutedAuthorisation found) {
    return verdict(message.type(), found.first().way(), Optional.of(found.issuer()));
  }

  private Verdict verdict(MessageType type, Way way, Optional<String> receiver) {
    boolean isPartial =
        way == Way.FORWARDED
            && type == MessageType.REQUEST
            && message.kind() == Kind.SALE
            && arrival.payload().allowsPartial();
    // Every dialect can carry what is stored of an advice or a reversal.
    List<Dialect> dialects =
        receiver.filter(any -> isRequest()).map(host::dialects).orElse(List.of());
    return new Verdict(
        isPartial ? MessageType.PARTIAL : type, arrival.payload().refusal(way, dialects));
  }

  private boolean isRequest() {
    return message.type().isRequest();
  }
}
