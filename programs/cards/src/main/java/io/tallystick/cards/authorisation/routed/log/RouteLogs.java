package io.tallystick.cards.authorisation.routed.log;

import io.tallystick.cards.scheme.event.route.CreditAccounts;
import io.tallystick.cards.scheme.event.route.RouteKey;
import io.tallystick.cards.scheme.event.route.RouteStep;
import io.tallystick.cards.scheme.ledger.Code;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.PublicId;
import io.tallystick.program.ledger.Query;
import io.tallystick.program.ledger.Settled;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Reads routed authorisations. None of them is {@linkplain RoutedAuthorisation#expireBy expired}
 * yet.
 */
public final class RouteLogs {
  /** A request, its answer, and the absence of a third step. */
  private static final int FIRST_STEPS = 3;

  private static final int STEPS_MAX = 192;

  /** Of a search. A card with more recent steps is found by its network ids only. */
  private static final int SEARCHED_STEPS_MAX = 1_000;

  private final Ledger ledger;

  public RouteLogs(Ledger ledger) {
    this.ledger = ledger;
  }

  /** One for each key, in order. On a server, thousands take a few requests. */
  public List<RoutedAuthorisation> read(List<RouteKey> keys) {
    List<RoutedAuthorisation> all = keys.stream().map(RoutedAuthorisation::new).toList();
    List<RoutedAuthorisation> open = all;
    for (int steps = FIRST_STEPS; !open.isEmpty(); steps = Math.min(STEPS_MAX, 2 * steps)) {
      List<RoutedAuthorisation> longer = new ArrayList<>();
      int logsMax = Ledger.ROWS_MAX / steps;
      for (int from = 0; from < open.size(); from += logsMax) {
        longer.addAll(readOn(open.subList(from, Math.min(open.size(), from + logsMax)), steps));
      }
      open = longer;
    }
    return all;
  }

  /** Returns those that may have further steps. */
  private List<RoutedAuthorisation> readOn(List<RoutedAuthorisation> logs, int steps) {
    List<PublicId> ids = new ArrayList<>();
    for (RoutedAuthorisation log : logs) {
      for (int ahead = 0; ahead < steps; ahead++) {
        ids.add(ledger.publicId(log.key().stepId(log.nextStep() + ahead)));
      }
    }
    List<Optional<Settled>> rows = ledger.findAllStored(ids);
    List<RoutedAuthorisation> longer = new ArrayList<>();
    for (int at = 0; at < logs.size(); at++) {
      List<Settled> found =
          rows.subList(at * steps, (at + 1) * steps).stream()
              .takeWhile(Optional::isPresent)
              .map(Optional::orElseThrow)
              .toList();
      found.forEach(logs.get(at)::add);
      if (found.size() == steps) {
        longer.add(logs.get(at));
      }
    }
    return longer;
  }

  /** Those of a card with a step since a time, in nanoseconds since 1970; the newest first. */
  public List<RoutedAuthorisation> ofCard(String token, long fromNs) {
    return ofCard(token, fromNs, Long.MAX_VALUE);
  }

  /** Those with a step in a period. They have their later steps too. */
  public List<RoutedAuthorisation> ofCard(String token, long fromNs, long toNs) {
    return search(
        Query.of(Code.MESSAGE).with(RouteKey.tag(token)).between(fromNs, toNs),
        key -> key.token().equals(token));
  }

  /** More than one only if network ids have collided. */
  public List<RoutedAuthorisation> withNetworkId(long networkId) {
    return search(Query.of(Code.MESSAGE).with(networkId), key -> key.networkId() == networkId);
  }

  /** Whether an original credit of an acquirer was ever reserved. */
  public boolean hasCredits(String acquirer, String currency) {
    List<Settled> newest = new ArrayList<>();
    ledger.history(CreditAccounts.of(acquirer, currency), 0, row -> !newest.add(row));
    return !newest.isEmpty();
  }

  private List<RoutedAuthorisation> search(Query query, Predicate<RouteKey> isWanted) {
    List<RouteKey> keys =
        ledger.latest(query, SEARCHED_STEPS_MAX).stream()
            .flatMap(row -> RouteStep.read(row).stream())
            .map(RouteStep::key)
            .filter(isWanted)
            .distinct()
            .toList();
    return read(keys).stream().filter(RoutedAuthorisation::hasMessage).toList();
  }
}
