package io.tallystick.cards.authorisation.routed;

import io.tallystick.cards.authorisation.routed.Originals.Found;
import io.tallystick.cards.authorisation.routed.log.RoutedAuthorisation;
import io.tallystick.cards.scheme.card.CardRequest;
import io.tallystick.cards.scheme.card.CompletionRule;
import java.util.List;
import java.util.Optional;

/** Applies the {@link CompletionRule} to the authorisations of a routed card. */
final class Completions {
  private Completions() {}

  /** Empty for a reversal. */
  static Optional<Found> find(CardRequest message, List<RoutedAuthorisation> logs) {
    if (message.type().isReversal()) {
      return Optional.empty();
    }
    return new CompletionRule(message)
        .find(
            logs.stream()
                .filter(log -> log.key().acquirer().equals(message.acquirer()))
                .filter(log -> log.isApproved() && !log.isAdvised() && log.message().amount() > 0)
                .map(log -> candidate(message, log))
                .toList())
        .map(
            match ->
                new Found(
                    match.authorisation(),
                    match.authorisation().first(),
                    match.repeatsIncrement()));
  }

  private static CompletionRule.Candidate<RoutedAuthorisation> candidate(
      CardRequest message, RoutedAuthorisation log) {
    String merchant = message.acceptance().merchant().strip();
    return new CompletionRule.Candidate<>(
        log,
        log.isOpen(),
        log.message().pointOfSale().merchant().strip().equals(merchant),
        log.first().isPreAuthorisation(),
        log.requests()
            .filter(one -> one.isApproved() && !(one.isIncrement() && one.isReversed()))
            .filter(one -> one.message().type().isRequest())
            .map(
                one ->
                    new CompletionRule.Approved(
                        one.isIncrement(),
                        one.message().amount(),
                        one.authorisationCode().strip(),
                        one.message().origin().rrn().strip(),
                        one.message().pointOfSale().terminal().strip()))
            .toList());
  }
}
