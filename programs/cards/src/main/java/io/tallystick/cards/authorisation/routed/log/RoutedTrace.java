package io.tallystick.cards.authorisation.routed.log;

import io.tallystick.cards.scheme.card.AuthorisationEvent;
import io.tallystick.cards.scheme.event.cardholder.RecordMatched;
import io.tallystick.cards.scheme.event.route.Change;
import io.tallystick.cards.scheme.event.route.MessageOwed;
import io.tallystick.cards.scheme.event.route.OwedDropped;
import io.tallystick.cards.scheme.event.route.OwedEnded;
import io.tallystick.cards.scheme.event.route.RouteStep;
import io.tallystick.cards.scheme.event.route.RoutedMessage;
import io.tallystick.cards.scheme.file.WireNames;
import io.tallystick.cards.scheme.ledger.Code;
import io.tallystick.cards.scheme.presentment.Original;
import io.tallystick.cards.scheme.presentment.Originals;
import io.tallystick.program.event.Event;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Query;
import io.tallystick.program.ledger.Settled;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * All that the ledger has on a network id of routed cards, for commands and pages.
 *
 * @param authorisations more than one only if network ids have collided
 * @param events oldest first
 */
public record RoutedTrace(
    List<RoutedAuthorisation> authorisations, List<AuthorisationEvent> events) {
  public static RoutedTrace read(Ledger ledger, long networkId) {
    List<RoutedAuthorisation> all = new RouteLogs(ledger).withNetworkId(networkId);
    if (all.isEmpty()) {
      return new RoutedTrace(all, List.of());
    }
    long nowNs = ledger.newestNs();
    all.forEach(one -> one.expireBy(nowNs));
    List<AuthorisationEvent> events = new ArrayList<>();
    for (Settled row : ledger.find(Query.of(Code.MESSAGE).with(networkId))) {
      for (RoutedAuthorisation one : all) {
        RouteStep.read(row)
            .filter(step -> step.key().equals(one.key()))
            .ifPresent(step -> events.add(event(row, step, one)));
      }
      MessageOwed.read(row).ifPresent(owed -> events.addAll(events(ledger, row, owed)));
    }
    for (Settled row : ledger.find(Query.of(Code.ROUTED_MATCH).with(networkId))) {
      RecordMatched.read(row).ifPresent(match -> events.add(event(ledger, row, match)));
    }
    events.sort(Comparator.comparingLong(event -> event.transfer().timestampNs()));
    return new RoutedTrace(all, events);
  }

  private static AuthorisationEvent event(Settled row, RouteStep step, RoutedAuthorisation of) {
    String name = "reserved";
    long amount = step.reserved();
    if (step.change() instanceof Change.Received received) {
      RoutedMessage message = received.message();
      name = message.isOriginalCredit() ? "request" : WireNames.of(message.type());
      amount = message.amount();
    } else if (step.change() instanceof Change.Decided decided) {
      name = WireNames.of(decided.outcome());
      amount = decided.amount();
    } else if (step.change() instanceof Change.Released released && of.isReleasedCredit()) {
      String detail =
          "%s repays %s by the correction %s, requested by %s"
              .formatted(
                  of.key().acquirer(),
                  of.issuer(),
                  ReservationRelease.reference(of.key()),
                  released.who());
      long repaid = of.steps().get(step.number() - 1).step().reserved();
      return new AuthorisationEvent(row, "released", repaid, of.currency(), detail);
    }
    return new AuthorisationEvent(row, name, amount, of.currency(), step.text());
  }

  private static AuthorisationEvent event(Ledger ledger, Settled row, RecordMatched match) {
    Original sale = new Originals(ledger).find(List.of(match.arn())).get(match.arn());
    String currency = sale == null ? "" : sale.principal().movement().ledger();
    return new AuthorisationEvent(
        row,
        "presentment",
        match.amount(),
        currency,
        WireNames.of(match.match()) + ", ARN " + match.arn());
  }

  /** An owed message, and its end if it has one. */
  private static List<AuthorisationEvent> events(Ledger ledger, Settled row, MessageOwed owed) {
    Optional<AuthorisationEvent> ended =
        ledger
            .findAnyCode(OwedEnded.id(owed.id()))
            .flatMap(
                end ->
                    OwedEnded.read(end).map(how -> event(end, WireNames.of(how.way()), owed, how)))
            .or(() -> dropped(ledger, owed, row.timestampNs()));
    return Stream.concat(Stream.of(event(row, "owed", owed, owed)), ended.stream()).toList();
  }

  private static Optional<AuthorisationEvent> dropped(
      Ledger ledger, MessageOwed owed, long sinceNs) {
    for (Settled row : ledger.find(Query.of(Code.OWED_DROPPED).between(sinceNs, Long.MAX_VALUE))) {
      Optional<OwedDropped> drop = OwedDropped.read(row).filter(one -> one.includes(owed, sinceNs));
      if (drop.isPresent()) {
        return Optional.of(event(row, "dropped", owed, drop.get()));
      }
    }
    return Optional.empty();
  }

  private static AuthorisationEvent event(Settled row, String name, MessageOwed owed, Event what) {
    return new AuthorisationEvent(
        row, name, owed.message().amount(), owed.message().currency(), what.text());
  }
}
