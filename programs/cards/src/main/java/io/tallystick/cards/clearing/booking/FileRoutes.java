package io.tallystick.cards.clearing.booking;

import io.tallystick.cards.authorisation.routed.log.RouteLogs;
import io.tallystick.cards.authorisation.routed.log.RoutedAuthorisation;
import io.tallystick.cards.authorisation.routed.log.RoutedRequest;
import io.tallystick.cards.scheme.card.CardHistories;
import io.tallystick.cards.scheme.card.References;
import io.tallystick.cards.scheme.event.route.RouteKey;
import io.tallystick.cards.scheme.file.Judged;
import io.tallystick.cards.scheme.file.Presentment;
import io.tallystick.cards.scheme.file.Rejection;
import io.tallystick.cards.scheme.file.Tcf;
import io.tallystick.cards.scheme.presentment.RecordTransfers;
import io.tallystick.cards.scheme.presentment.TakenFile;
import io.tallystick.cards.scheme.table.BinRange;
import io.tallystick.cards.scheme.table.Bins;
import io.tallystick.cards.scheme.table.Catalogue;
import io.tallystick.program.ledger.Ledger;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * Finds the routed authorisations that the records of one file name. An authorisation decides its
 * record's issuer, so only the steps before the file's acceptance count, and every run finds the
 * same.
 */
final class FileRoutes {
  private final RouteLogs logs;
  private final TakenFile file;
  private final Bins bins;
  private final ShortCards shortCards;

  /** The versions of {@code bins} under which a record may have been routed, oldest first. */
  private final List<Bins> versions;

  /** By currency. */
  private final Map<String, Boolean> sentCredits = new HashMap<>();

  /** An authorisation with all its steps, and the range that gave it its issuer. */
  private record Route(RoutedAuthorisation log, BinRange range) {}

  private record Search(String token, long fromNs) {}

  FileRoutes(Ledger ledger, Catalogue catalogue, TakenFile file, Bins bins) {
    this.logs = new RouteLogs(ledger);
    this.file = file;
    this.bins = bins;
    this.shortCards = new ShortCards(ledger, file, bins);
    Instant oldestSale = file.taken().minus(Duration.ofDays(Tcf.AGE_DAYS_MAX + 1L));
    this.versions = catalogue.routedBetween(CardHistories.reachNs(oldestSale), file.takenNs());
  }

  /** Replaces each presentment among some lines by its {@link Booking} or its rejection. */
  List<Judged> judge(List<Judged> lines, Clearing rules) {
    List<Presentment> records = Judged.only(Presentment.class, lines);
    Map<Integer, Route> routes = versions.isEmpty() ? Map.of() : find(records);
    Map<Integer, Rejection> rejected =
        shortCards.rejections(
            records,
            record ->
                routes.containsKey(record.line())
                    && atAcceptance(routes.get(record.line()).log()).isApproved());
    return lines.stream()
        .map(line -> rejected.containsKey(line.line()) ? rejected.get(line.line()) : line)
        .map(
            line ->
                line instanceof Presentment record
                    ? judge(record, Optional.ofNullable(routes.get(record.line())), rules)
                    : line)
        .toList();
  }

  private Judged judge(Presentment record, Optional<Route> route, Clearing rules) {
    boolean namesCredit = route.filter(one -> one.log().isReservedCredit()).isPresent();
    Judged judged =
        route.isEmpty()
            ? rules.judge(record)
            : rules.judge(forIssuer(record, route.get().range()), route.get().range(), namesCredit);
    if (!(judged instanceof RecordTransfers transfers)) {
      return judged;
    }
    if (versions.isEmpty() || (route.isEmpty() && !bins.isRouted(record.card().first()))) {
      return new Booking(transfers);
    }
    if (!record.kind().isDebit()) {
      return Booking.ofRoutedRefund(
          transfers,
          namesCredit ? RoutedCredit.side(record, route.get().log()) : new CardSide.AtIssuer(),
          route.map(one -> one.log().key().networkId()).orElse(0L));
    }
    if (route.isPresent()) {
      return new Booking(
          transfers, /* isRoutedSale= */ true, new RoutedSale(record, route.get().log()));
    }
    return new Booking(
        transfers,
        /* isRoutedSale= */ true,
        References.of(record.fields()).isEmpty()
            ? new CardSide.AtIssuer()
            : new CardSide.UnmatchedRouted());
  }

  /** A former issuer has no use for a token under the key of the range's new one. */
  private Presentment forIssuer(Presentment record, BinRange range) {
    boolean isCurrent =
        bins.find(record.card().first())
            .filter(now -> now.member().equals(range.member()))
            .isPresent();
    return isCurrent ? record : record.withoutIssuerToken();
  }

  /**
   * By line. Network ids are looked up together; any other reference takes a search for its card.
   */
  private Map<Integer, Route> find(List<Presentment> records) {
    Map<Presentment, References> named = new LinkedHashMap<>();
    List<RouteKey> keys = new ArrayList<>();
    for (Presentment record : records) {
      if (versions.stream().anyMatch(version -> version.isRouted(record.card().first()))) {
        References references = References.of(record.fields());
        named.put(record, references);
        if (references.networkId() != 0) {
          keys.add(new RouteKey(record.card().token(), file.member(), references.networkId()));
        }
      }
    }
    Iterator<RoutedAuthorisation> byId = logs.read(keys).iterator();
    Map<Search, List<RoutedAuthorisation>> searches = new HashMap<>();
    Map<Integer, Route> routes = new HashMap<>();
    named.forEach(
        (record, references) -> {
          Optional<RoutedAuthorisation> quoted =
              references.networkId() == 0 ? Optional.empty() : Optional.of(byId.next());
          quoted
              .flatMap(log -> route(record, log))
              .or(() -> search(record, references, searches))
              .or(() -> quoted.flatMap(log -> declined(record, log)))
              .ifPresent(found -> routes.put(record.line(), found));
        });
    return routes;
  }

  private Optional<Route> search(
      Presentment record, References references, Map<Search, List<RoutedAuthorisation>> searches) {
    // In a range that is no longer routed, an unknown network id may be that of a kept card's hold.
    if ((!record.kind().isDebit() && !hasSentCredits(record.currency()))
        || (references.code().isEmpty() && references.rrn().isEmpty())
        || (references.networkId() != 0 && !bins.isRouted(record.card().first()))) {
      return Optional.empty();
    }
    List<RoutedAuthorisation> ofCard =
        searches.computeIfAbsent(
            new Search(record.card().token(), CardViews.reachNs(record, file)),
            search -> logs.ofCard(search.token(), search.fromNs(), file.takenNs()));
    List<Route> routes =
        ofCard.stream()
            .filter(log -> record.kind().isDebit() || log.isReservedCredit())
            .flatMap(log -> route(record, log).stream())
            .toList();
    return only(routes, references.code(), RoutedRequest::authorisationCode)
        .or(() -> only(routes, references.rrn(), request -> request.message().origin().rrn()))
        .or(() -> declinedByRrn(record, references.rrn(), ofCard));
  }

  /** Spares the refunds of all other acquirers a search. */
  private boolean hasSentCredits(String currency) {
    return sentCredits.computeIfAbsent(currency, any -> logs.hasCredits(file.member(), currency));
  }

  /** The newest request with an RRN, unless another attempt with it was approved. */
  private Optional<Route> declinedByRrn(
      Presentment record, String rrn, List<RoutedAuthorisation> ofCard) {
    List<RoutedAuthorisation> attempts =
        ofCard.stream()
            .filter(log -> log.key().acquirer().equals(file.member()))
            .filter(log -> log.message().origin().rrn().strip().equals(rrn))
            .toList();
    return rrn.isEmpty() || attempts.stream().anyMatch(log -> route(record, log).isPresent())
        ? Optional.empty()
        : attempts.stream().flatMap(log -> declined(record, log).stream()).findFirst();
  }

  /** A decline only marks a sale. It never gives it another issuer than that of its range. */
  private Optional<Route> declined(Presentment record, RoutedAuthorisation log) {
    boolean isDeclined =
        atAcceptance(log).status() == RoutedAuthorisation.Status.DECLINED
            && record.kind().isDebit()
            && log.message().kind().isDebit()
            && log.message().amount() > 0;
    return bins.find(record.card().first())
        .filter(range -> isDeclined && range.isRouted() && range.member().equals(log.issuer()))
        .map(range -> new Route(log, range));
  }

  /** The only authorisation with a reference, or else the only open one. */
  private Optional<Route> only(
      List<Route> routes, String reference, Function<RoutedRequest, String> field) {
    if (reference.isEmpty()) {
      return Optional.empty();
    }
    List<Route> named =
        routes.stream()
            .filter(
                one ->
                    atAcceptance(one.log())
                        .requests()
                        .map(field)
                        .map(String::strip)
                        .anyMatch(reference::equals))
            .toList();
    if (named.size() > 1) {
      named = named.stream().filter(one -> atAcceptance(one.log()).isOpen()).toList();
    }
    return named.size() == 1 ? Optional.of(named.get(0)) : Optional.empty();
  }

  /** Empty unless it is an approval that the record can present. */
  private Optional<Route> route(Presentment record, RoutedAuthorisation log) {
    if (!log.key().acquirer().equals(file.member())
        || !atAcceptance(log).isApproved()
        || log.message().kind().isDebit() != record.kind().isDebit()
        || log.message().amount() == 0) {
      return Optional.empty();
    }
    // The tables have to confirm the issuer, or an acceptor's key could choose who pays.
    return versions.stream()
        .flatMap(version -> version.find(record.card().first()).stream())
        .filter(range -> range.isRouted() && range.member().equals(log.issuer()))
        .reduce((earlier, later) -> later)
        .map(range -> new Route(log, range));
  }

  private RoutedAuthorisation atAcceptance(RoutedAuthorisation log) {
    return log.asOf(file.takenNs());
  }
}
