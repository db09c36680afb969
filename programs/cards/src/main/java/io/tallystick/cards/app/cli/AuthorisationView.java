package io.tallystick.cards.app.cli;

import io.tallystick.cards.authorisation.routed.log.RoutedAuthorisation;
import io.tallystick.cards.scheme.card.Authorisation;
import io.tallystick.cards.scheme.card.AuthorisationEvent;
import io.tallystick.cards.scheme.event.cardholder.MessageAnswered;
import io.tallystick.cards.scheme.file.WireNames;
import io.tallystick.program.cli.Listing;
import io.tallystick.program.currency.Money;
import io.tallystick.program.ledger.PublicId;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.stream.Stream;

/** Authorisations and their transfers, for people and as JSON. */
final class AuthorisationView {
  private AuthorisationView() {}

  /** What kept and routed authorisations have in common. Amounts are minor units. */
  private record Shown(
      long networkId,
      String token,
      String acquirer,
      String code,
      String rrn,
      String merchant,
      String status,
      String currency,
      long authorised,
      long held,
      long presented,
      Instant expires,
      boolean isAdvised) {
    static Shown of(Authorisation one) {
      MessageAnswered request = one.request();
      return new Shown(
          one.networkId(),
          request.token(),
          request.acquirer(),
          request.authorisationCode(),
          request.rrn(),
          request.merchant(),
          one.isDeclined() ? "declined" : WireNames.of(one.status()),
          request.currency(),
          one.authorised(),
          one.held(),
          one.presented(),
          one.expires(),
          one.isAdvised());
    }

    static Shown of(RoutedAuthorisation one) {
      return new Shown(
          one.key().networkId(),
          one.key().token(),
          one.key().acquirer(),
          one.first().authorisationCode(),
          one.message().origin().rrn().strip(),
          one.message().pointOfSale().name().strip(),
          one.isReleasedCredit() ? "released" : WireNames.of(one.status()),
          one.currency(),
          one.authorised(),
          one.reserved(),
          one.presented(),
          one.expires(),
          one.isAdvised());
    }
  }

  static Listing<?> of(List<Authorisation> kept) {
    return of(kept, List.of());
  }

  static Listing<?> of(List<Authorisation> kept, List<RoutedAuthorisation> routed) {
    List<Shown> all =
        Stream.concat(kept.stream().map(Shown::of), routed.stream().map(Shown::of)).toList();
    return Listing.of(all, (one, amount) -> Money.format(amount, one.currency()))
        .column("network id", one -> Long.toString(one.networkId()))
        .field("token", Shown::token)
        .field("acquirer", Shown::acquirer)
        .field("authorisation_code", Shown::code)
        .field("rrn", Shown::rrn)
        .field("merchant", Shown::merchant)
        .column("status", Shown::status)
        .field("currency", Shown::currency)
        .amount("authorised", Shown::authorised)
        .amount("held", Shown::held)
        .amount("presented", Shown::presented)
        .column("expires", one -> one.expires().truncatedTo(ChronoUnit.SECONDS))
        .text("acquirer", Shown::acquirer)
        .text("merchant", Shown::merchant)
        .text("advised", one -> one.isAdvised() ? "yes" : "")
        .field("advised", Shown::isAdvised);
  }

  static Listing<AuthorisationEvent> events(List<AuthorisationEvent> events) {
    return Listing.of(events, AuthorisationView::money)
        .text("time", event -> event.transfer().time().truncatedTo(ChronoUnit.SECONDS))
        .field("time", event -> event.transfer().time())
        .column("event", AuthorisationEvent::name)
        .amount("amount", AuthorisationEvent::amount)
        .field("currency", AuthorisationEvent::currency)
        .column("detail", AuthorisationEvent::detail)
        .field("transfer", event -> reference(event.transfer().id()));
  }

  private static String reference(PublicId transfer) {
    return transfer.equals(PublicId.NONE) ? null : transfer.toReference();
  }

  /** An unknown currency has no decimal places. */
  private static String money(AuthorisationEvent event, long amount) {
    return event.currency().isEmpty()
        ? Long.toString(amount)
        : Money.named(amount, event.currency());
  }
}
