package io.tallystick.cards.authorisation.link;

import io.tallystick.cards.authorisation.LedgerCalls;
import io.tallystick.cards.authorisation.routed.log.RouteLogs;
import io.tallystick.cards.authorisation.routed.log.RoutedAuthorisation;
import io.tallystick.cards.scheme.event.route.RouteKey;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** The ledger calls of an acceptor that also routes. */
interface RoutingCalls extends LedgerCalls {
  /** Reads a routed authorisation. */
  default CompletableFuture<RoutedAuthorisation> log(RouteKey key) {
    return read(ledger -> new RouteLogs(ledger).read(List.of(key)).get(0));
  }
}
