package io.tallystick.cards.authorisation.routed;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.tallystick.cards.authorisation.routed.log.RoutedAuthorisation;
import io.tallystick.cards.authorisation.routed.log.RoutedRequest;
import io.tallystick.cards.authorisation.routed.log.StepPlan;
import io.tallystick.cards.scheme.card.CardRequest;
import io.tallystick.cards.scheme.card.CardResponse;
import io.tallystick.cards.scheme.event.cardholder.CopyRecorded;
import io.tallystick.cards.scheme.event.cardholder.MessageType;
import io.tallystick.cards.scheme.event.cardholder.ResponseCode;
import io.tallystick.cards.scheme.event.route.Change;
import io.tallystick.cards.scheme.event.route.RouteKey;
import io.tallystick.iso8583.Elements;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Decides an acquirer's advice. The switch acknowledges it, and owes it to the issuer. It completes
 * an approval that it names, even after the reservation has expired. Otherwise it gets a network id
 * of its own, which no reversal of a request that timed out can hit, unless its sale has cleared.
 */
final class AdviceFlow {
  private final Router router;
  private final RouterHost host;
  private final StepWriter steps;
  private final Arrival arrival;
  private final CardRequest advice;

  AdviceFlow(Router router, StepWriter steps, Arrival arrival) {
    this.router = router;
    this.host = router.host();
    this.steps = steps;
    this.arrival = arrival;
    this.advice = arrival.request();
  }

  CompletableFuture<CardResponse> decide() {
    if (advice.type() == MessageType.DECLINE_ADVICE) {
      return besideRequest(List.of(), Optional.empty());
    }
    return steps
        .read(arrival.key())
        .thenCompose(
            own ->
                own.isEmpty()
                    ? asNew(own)
                    : steps.follow(own).thenCompose(found -> underTakenKey(own, found)));
  }

  private CompletableFuture<CardResponse> asNew(RoutedAuthorisation own) {
    Originals originals = new Originals(steps, arrival, host.now());
    return originals
        .find()
        .thenCompose(
            named -> {
              if (named.isPresent()) {
                return afterOriginal(own, named.get());
              }
              // The request may still be on its way, and must then hold nothing.
              return begin(
                  own.key(),
                  originals.unused().stream()
                      .filter(key -> !key.equals(own.key()))
                      .map(RoutedAuthorisation::new)
                      .toList(),
                  Optional.empty());
            });
  }

  private CompletableFuture<CardResponse> afterOriginal(
      RoutedAuthorisation own, Originals.Found named) {
    RoutedAuthorisation found = named.authorisation();
    if (found.undecided().isPresent()) {
      return steps.timeOut(found).thenCompose(any -> decide());
    }
    boolean isBacked = named.repeatsIncrement() && found.isReversible();
    if (isLike(found) && (found.presented() > 0 || isBacked)) {
      // The issuer has the presentment or the increment, and would hold the amount again.
      return acknowledgeIf(
          steps.write(own, new Change.Redirected(found.key().networkId())), found.key());
    }
    return isLike(found) && found.isReversible()
        ? add(found, List.of(own), found.issuer())
        : begin(own.key(), List.of(), Optional.of(found.issuer()));
  }

  /** A repeat, or the acquirer has approved a request in stand-in and kept its key. */
  private CompletableFuture<CardResponse> underTakenKey(
      RoutedAuthorisation own, RoutedAuthorisation found) {
    List<RoutedAuthorisation> redirected = own.redirection().isEmpty() ? List.of(own) : List.of();
    if (!found.hasMessage()) {
      return own.changes(Change.Blocked.class).anyMatch(Change.Blocked::isByAcquirer)
          ? acknowledge(own.key())
          : besideRequest(redirected, Optional.empty());
    }
    Optional<RoutedRequest> latest =
        found
            .requests()
            .filter(one -> one.message().id().equals(arrival.id()))
            .reduce((earlier, later) -> later);
    if (latest.isEmpty() || latest.get().message().type().isAdvice()) {
      return acknowledge(found.key());
    }
    if (found.undecided().isPresent()) {
      return steps.timeOut(found).thenCompose(any -> decide());
    }
    RoutedRequest request = latest.get();
    if (!request.isApproved() || !isLike(found)) {
      return besideRequest(redirected, Optional.of(found.issuer()));
    }
    if (!found.isReversible()
        || found.presented() > 0
        || request.copies().isKeptFor(CardRequest.NEVER_WITHDRAWN)) {
      return acknowledge(found.key());
    }
    if (request.isIncrement()
        || (advice.amount() == request.message().amount() && found.requests().count() > 1)) {
      // The issuer's approval backs the advice, whose amount is not the total.
      return acknowledgeIf(
          steps.write(
              found,
              new Change.Copied(
                  request.step(), CopyRecorded.Step.REPEATED, CardRequest.NEVER_WITHDRAWN)),
          found.key());
    }
    return add(found, List.of(), found.issuer());
  }

  private boolean isLike(RoutedAuthorisation found) {
    return found.currency().equals(advice.currency())
        && found.message().kind().isDebit() == advice.kind().isDebit()
        && found.message().amount() > 0;
  }

  private CompletableFuture<CardResponse> besideRequest(
      List<RoutedAuthorisation> redirected, Optional<String> issuerOfRequest) {
    RouteKey key = arrival.keyBesideRequest();
    return steps
        .read(key)
        .thenCompose(
            log -> log.isEmpty() ? begin(key, redirected, issuerOfRequest) : acknowledge(key));
  }

  private CompletableFuture<CardResponse> begin(
      RouteKey key, List<RoutedAuthorisation> redirected, Optional<String> issuerOfRequest) {
    return issuerOfRequest
        .or(() -> host.routedIssuer(advice))
        .map(
            issuer ->
                isPresented()
                    .thenCompose(
                        isPaid ->
                            isPaid
                                ? acknowledge(key)
                                : add(new RoutedAuthorisation(key), redirected, issuer)))
        .orElseGet(arrival::decideUnrouted);
  }

  private CompletableFuture<Boolean> isPresented() {
    return advice.type() == MessageType.ADVICE && advice.kind().isDebit()
        ? steps.isPresented(advice)
        : completedFuture(false);
  }

  /** Adds the advice to a log, and points other keys to it. */
  private CompletableFuture<CardResponse> add(
      RoutedAuthorisation log, List<RoutedAuthorisation> redirected, String issuer) {
    // An advice cannot be declined, so it would have the issuer pay out beyond any limit.
    if (advice.type() == MessageType.ADVICE
        && (arrival.payload().isOriginalCredit() || log.isReservedCredit())) {
      return completedFuture(CardResponse.formatError(Elements.PROCESSING_CODE));
    }
    if (router.deliveries().stops(advice, issuer)) {
      return completedFuture(CardResponse.of(ResponseCode.LEDGER_UNAVAILABLE));
    }
    RouterHost.Admission admission = host.admit(advice, issuer);
    String refusal = admission.isGranted() ? "" : admission.code().digits();
    List<StepPlan> plans = new ArrayList<>();
    redirected.forEach(
        other -> plans.add(steps.plan(other, new Change.Redirected(log.key().networkId()))));
    plans.add(steps.plan(log, arrival.received(log, issuer, refusal, router)));
    return acknowledgeIf(
        arrival
            .withNumberStored(() -> steps.write(plans))
            .whenComplete(
                (isCreated, thrown) -> admission.ended().accept(thrown == null && isCreated)),
        log.key());
  }

  private CompletableFuture<CardResponse> acknowledgeIf(
      CompletableFuture<Boolean> written, RouteKey key) {
    return written.thenCompose(isCreated -> isCreated ? acknowledge(key) : decide());
  }

  private CompletableFuture<CardResponse> acknowledge(RouteKey key) {
    return completedFuture(
        advice.type() == MessageType.DECLINE_ADVICE
            ? CardResponse.of(ResponseCode.APPROVED)
            : new CardResponse(
                ResponseCode.APPROVED, key.networkId(), advice.authorisationCode().strip(), 0));
  }
}
