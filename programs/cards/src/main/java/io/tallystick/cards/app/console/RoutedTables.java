package io.tallystick.cards.app.console;

import io.tallystick.cards.authorisation.routed.log.RouteLogs;
import io.tallystick.cards.authorisation.routed.log.RoutedAuthorisation;
import io.tallystick.cards.scheme.event.route.RouteKey;
import io.tallystick.cards.scheme.event.route.RouteStep;
import io.tallystick.program.console.Cell;
import io.tallystick.program.console.Table;
import io.tallystick.program.console.Tone;
import io.tallystick.program.ledger.Settled;
import java.util.List;

/** Lists of routed authorisations. */
final class RoutedTables {
  private final ClearingDay day;

  RoutedTables(ClearingDay day) {
    this.day = day;
  }

  /** Those that have a step among some transfers. */
  Table<RoutedAuthorisation> among(List<Settled> rows) {
    List<RouteKey> keys =
        rows.stream()
            .flatMap(row -> RouteStep.read(row).stream())
            .map(RouteStep::key)
            .distinct()
            .toList();
    List<RoutedAuthorisation> all =
        new RouteLogs(day.ledger())
            .read(keys).stream().filter(RoutedAuthorisation::hasMessage).toList();
    all.forEach(one -> one.expireBy(day.newestNs()));
    return authorisations(all);
  }

  Table<RoutedAuthorisation> authorisations(List<RoutedAuthorisation> all) {
    return new Table<>("routed", "Routed authorisations", all)
        .text(
            "Network id",
            one ->
                Links.authorisation(one.key().networkId())
                    .over("RRN " + one.message().origin().rrn().strip()))
        .text("Time", one -> day.clock().at(one.requested()))
        .text("Card", one -> Links.card(one.key().token()).over("Issuer " + one.issuer()))
        .text(
            "Acquirer",
            one ->
                Links.member(one.key().acquirer()).over(one.message().pointOfSale().name().strip()))
        .number(
            "Authorised",
            one -> AuthorisationPages.money(one.authorised(), one.currency()).over(response(one)))
        .number("Reserved", one -> AuthorisationPages.money(one.reserved(), one.currency()))
        .state("State", RoutedTables::badge);
  }

  private static String response(RoutedAuthorisation one) {
    return one.isAdvised()
        ? "Advised by the acquirer"
        : one.first().decision().map(decided -> "Response " + decided.response()).orElse("");
  }

  private static String state(RoutedAuthorisation one) {
    return one.status() == RoutedAuthorisation.Status.DECLINED
        ? one.first().decision().orElseThrow().outcome().name()
        : one.status().name();
  }

  static Cell badge(RoutedAuthorisation one) {
    return Cell.badge(
        state(one),
        switch (one.status()) {
          case OPEN, UNDECIDED -> Tone.INFO;
          case PRESENTED -> Tone.GOOD;
          case EXPIRED -> Tone.WARN;
          case DECLINED -> Tone.BAD;
          case REVERSED, NONE -> Tone.PLAIN;
        });
  }
}
