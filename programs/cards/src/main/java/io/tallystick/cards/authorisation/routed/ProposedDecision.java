package io.tallystick.cards.authorisation.routed;

import io.tallystick.cards.authorisation.routed.log.RoutedAuthorisation;
import io.tallystick.cards.authorisation.routed.log.RoutedRequest;
import io.tallystick.cards.scheme.card.CardResponse;
import io.tallystick.cards.scheme.event.route.Change;
import java.util.Optional;

/** One copy's decision on a request, which competes with those of other copies and acceptors. */
record ProposedDecision(Change.Decided decision, Optional<IssuerAnswer> answer) {
  boolean hasWon(RoutedAuthorisation found) {
    return found
        .request(decision.request())
        .flatMap(RoutedRequest::decision)
        .equals(Optional.of(decision));
  }

  boolean mayHoldAtIssuer() {
    return answer.filter(one -> !one.isDecline()).isPresent();
  }

  /** Adds the issuer's elements if the response passes its answer on. */
  CardResponse withElements(CardResponse response) {
    return answer.isPresent()
            && decision.outcome() != Change.Outcome.INVALID
            && response.digits().equals(decision.response())
        ? response.with(answer.get().elements())
        : response;
  }
}
