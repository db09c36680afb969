package io.tallystick.cards.authorisation.routed;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.tallystick.cards.authorisation.routed.log.RoutedAuthorisation;
import io.tallystick.cards.authorisation.routed.log.RoutedRequest;
import io.tallystick.cards.authorisation.routed.log.StepPlan;
import io.tallystick.cards.scheme.card.CardRequest;
import io.tallystick.cards.scheme.card.CardResponse;
import io.tallystick.cards.scheme.error.CardError;
import io.tallystick.cards.scheme.event.cardholder.ResponseCode;
import io.tallystick.cards.scheme.event.route.Change;
import io.tallystick.cards.scheme.event.route.Details;
import io.tallystick.cards.scheme.event.route.RouteKey;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/** Decides an acquirer's reversal. The switch answers it, and owes it to the issuer. */
final class ReversalFlow {
  private final Router router;
  private final RouterHost host;
  private final StepWriter steps;
  private final Arrival arrival;
  private final CardRequest reversal;

  ReversalFlow(Router router, StepWriter steps, Arrival arrival) {
    this.router = router;
    this.host = router.host();
    this.steps = steps;
    this.arrival = arrival;
    this.reversal = arrival.request();
  }

  CompletableFuture<CardResponse> decide() {
    Originals originals = new Originals(steps, arrival, host.now());
    return originals
        .find()
        .thenCompose(
            found ->
                found
                    .map(one -> reverse(one.authorisation(), one.request()))
                    .orElseGet(() -> block(originals.unused())));
  }

  private CompletableFuture<CardResponse> reverse(RoutedAuthorisation found, RoutedRequest named) {
    RoutedRequest original = named.isIncrement() ? named : found.first();
    if (RoutingRules.isRepeatedReversal(reversal, found, original)) {
      return respond(ResponseCode.APPROVED);
    }
    if (original.decision().isEmpty()) {
      return timeOut(found);
    }
    if (!StepPlan.passesReversalOn(found, original)) {
      return record(found, original);
    }
    if (original.isApproved() && !found.isReversible()) {
      return respond(ResponseCode.ALREADY_ENDED);
    }
    if (original.isApproved() && !RoutingRules.isUnambiguous(reversal, found, named)) {
      return refuse(found);
    }
    if (router.deliveries().stops(reversal, found.issuer())) {
      return completedFuture(CardResponse.of(ResponseCode.LEDGER_UNAVAILABLE));
    }
    return found.undecided().isPresent()
        ? timeOut(found)
        : arrival.withNumberStored(() -> record(found, original));
  }

  private CompletableFuture<CardResponse> timeOut(RoutedAuthorisation found) {
    return steps.timeOut(found).thenCompose(any -> decide());
  }

  private CompletableFuture<CardResponse> record(
      RoutedAuthorisation found, RoutedRequest original) {
    long total = original.isApproved() ? RoutingRules.totalAfter(reversal, found) : 0;
    Details details = arrival.payload().details(original.way());
    return steps
        .write(found, new Change.Reversed(original.step(), total, reversal.key().stan(), details))
        .thenCompose(isCreated -> isCreated ? respond(ResponseCode.APPROVED) : decide());
  }

  private CompletableFuture<CardResponse> refuse(RoutedAuthorisation found) {
    host.alarm(
        CardError.REVERSAL_AMOUNT_DIFFERS.code(),
        ("a reversal from %s (STAN %s) does not fit authorisation %d, which is for %s. It was not"
                + " forwarded: the acquirer must send the full amount, or the remainder in DE95")
            .formatted(
                reversal.acquirer(),
                reversal.key().stan(),
                found.key().networkId(),
                found.message().money(found.authorised())));
    return respond(ResponseCode.INVALID_AMOUNT);
  }

  /** Takes the keys that the original may have, so that it cannot arrive later. */
  private CompletableFuture<CardResponse> block(Set<RouteKey> unused) {
    if (host.routedIssuer(reversal).isEmpty()) {
      return arrival.decideUnrouted();
    }
    List<StepPlan> plans =
        unused.stream()
            .map(key -> steps.plan(new RoutedAuthorisation(key), new Change.Blocked(true)))
            .toList();
    return plans.isEmpty()
        ? unmatched()
        : steps.write(plans).thenCompose(isCreated -> isCreated ? unmatched() : decide());
  }

  private CompletableFuture<CardResponse> unmatched() {
    host.unmatchedReversal();
    return respond(ResponseCode.NO_ORIGINAL);
  }

  private CompletableFuture<CardResponse> respond(ResponseCode code) {
    return completedFuture(
        CardResponse.of(reversal.type().isAdvice() ? ResponseCode.APPROVED : code));
  }
}
