package io.tallystick.cards.authorisation;

import io.tallystick.base.tls.PeerCertificates;
import io.tallystick.cards.scheme.card.Acceptance;
import io.tallystick.cards.scheme.card.CardAccounts;
import io.tallystick.cards.scheme.card.CardRequest;
import io.tallystick.cards.scheme.card.CardState;
import io.tallystick.cards.scheme.card.KnownCards;
import io.tallystick.cards.scheme.card.Screening;
import io.tallystick.cards.scheme.event.cardholder.ResponseCode;
import io.tallystick.cards.scheme.ledger.Code;
import io.tallystick.cards.scheme.table.BinRange;
import io.tallystick.cards.scheme.table.Bins;
import io.tallystick.cards.scheme.table.Catalogue;
import io.tallystick.cards.scheme.table.HoldTerms;
import io.tallystick.cards.scheme.table.LinkRow;
import io.tallystick.cards.scheme.table.TableName;
import io.tallystick.cards.scheme.table.Tables;
import io.tallystick.cards.scheme.window.Suspensions;
import io.tallystick.client.RowResult;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Query;
import io.tallystick.program.projection.Projection;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.YearMonth;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * An acceptor's copy of the tables and of all cards' states, so that a request reads nothing from
 * the ledger. One thread refreshes it; any may read.
 */
public final class CardDirectory {
  /** Pause between refreshes, so that a block takes effect within a second. */
  public static final Duration REFRESH = Duration.ofMillis(250);

  /** An older copy may lack blocks, so it approves nothing. */
  private static final Duration AGE_MAX = Duration.ofSeconds(30);

  private static final Set<TableName> TABLES =
      Set.of(TableName.MEMBERS, TableName.BINS, TableName.CAPS, TableName.LINKS, TableName.HOLDS);

  /** The results of screening that show whether an expiry date is right. */
  private static final Set<ResponseCode> REVEAL_EXPIRY =
      Set.of(ResponseCode.APPROVED, ResponseCode.EXPIRED_CARD, ResponseCode.OTHER_CURRENCY);

  private final Ledger ledger;
  private final PeerCertificates peers = new PeerCertificates();
  private final InstantSource clock;
  private final Catalogue catalogue;
  private final IssuerLimits limits;
  private final WrongExpiries wrongExpiries;
  private final AcquirerShares shares;
  private final Projection<KnownCards> states;
  private volatile KnownCards cards;
  private volatile Tables tables;
  private volatile Set<String> suspended = Set.of();
  private volatile List<Bins> routedEver = List.of();
  private volatile Instant refreshed;
  private volatile boolean isOfSamples;

  private CardDirectory(Ledger ledger, InstantSource clock, Alarms alarms) {
    this.ledger = ledger;
    this.clock = clock;
    this.catalogue = new Catalogue(ledger);
    this.limits = new IssuerLimits(ledger);
    this.shares = new AcquirerShares(ledger, alarms);
    this.wrongExpiries = new WrongExpiries(ledger, clock, alarms);
    this.states = KnownCards.of(ledger);
  }

  /** Reads the tables and all cards. Fails with {@code tables_missing} before the first load. */
  public static CardDirectory read(Ledger ledger, InstantSource clock, Alarms alarms) {
    CardDirectory directory = new CardDirectory(ledger, clock, alarms);
    directory.catalogue.members();
    directory.refresh();
    // The first reading of all cards may have taken minutes.
    directory.refresh();
    return directory;
  }

  /** A directory of samples. It is never refreshed, and its router never reads what is owed. */
  public static CardDirectory of(
      Ledger ledger, InstantSource clock, Alarms alarms, Tables tables, KnownCards cards) {
    CardDirectory directory = new CardDirectory(ledger, clock, alarms);
    directory.tables = tables;
    directory.routedEver = List.of(tables.bins());
    directory.isOfSamples = true;
    directory.cards = cards;
    directory.refreshed = clock.instant();
    return directory;
  }

  /** Reads what has changed. */
  public void refresh() {
    long toNs = ledger.newestNs();
    long knownNs = states.cursorNs();
    if (toNs > knownNs) {
      if (knownNs == 0
          || ledger.latest(Query.of(Code.TABLE).between(knownNs + 1, toNs)).isPresent()) {
        Tables latest = catalogue.latest(TABLES);
        // Read later and published sooner, so that it has every range that the tables route.
        routedEver = catalogue.routedEver();
        tables = latest;
      }
      suspended = Suspensions.at(ledger, tables.members().keySet(), Ledger.NOW);
      limits.refresh(tables.caps().all());
      wrongExpiries.catchUp();
      // Last, since its cursor stands for all of these.
      cards = states.catchUp(toNs);
    }
    refreshed = clock.instant();
  }

  public Tables tables() {
    return tables;
  }

  public int size() {
    return cards.size();
  }

  /** Refreshed on a thread of its own, since counting holds must not delay a card's block. */
  public AcquirerShares shares() {
    return shares;
  }

  /**
   * Submits a request's first hold, if its acquirer's share has room for it.
   *
   * @return the result of the hold; empty if it was not submitted
   */
  public Optional<CompletableFuture<RowResult>> withinShare(
      CardRequest request, Supplier<CompletableFuture<RowResult>> hold) {
    String acquirer = request.acquirer();

    if (!takeShare(acquirer)) {
      return Optional.empty();
    }
    return Optional.of(
        hold.get()
            .whenComplete(
                (result, failure) ->
                    shares.ended(acquirer, failure == null && result.isCreated())));
  }

  /** See {@link AcquirerShares#take}. */
  public boolean takeShare(String acquirer) {
    boolean isAlone =
        tables.links().stream()
            .filter(LinkRow::isAcquirer)
            .allMatch(link -> link.member().equals(acquirer));
    return shares.take(acquirer, isAlone);
  }

  /** Notes the expiry of a certificate that the table {@code links} admits. */
  public void presented(String fingerprint, X509Certificate certificate) {
    peers.presented(fingerprint, certificate);
  }

  /** See {@link PeerCertificates#expiries}. */
  public Map<String, Instant> peerExpiries() {
    return peers.expiries(fingerprint -> !tables.links(fingerprint).isEmpty());
  }

  public Ledger ledger() {
    return ledger;
  }

  public boolean hasRouted() {
    return !isOfSamples && !routedEver.isEmpty();
  }

  /**
   * The issuer to which a card's range is routed, or was last. Its authorisations keep their route.
   */
  public Optional<String> everRoutedTo(CardRequest request) {
    List<Bins> versions = routedEver;
    for (int at = versions.size() - 1; at >= 0 && !request.first().isEmpty(); at--) {
      Optional<BinRange> range = versions.get(at).find(request.first()).filter(BinRange::isRouted);
      if (range.isPresent()) {
        return range.map(BinRange::member);
      }
    }
    return Optional.empty();
  }

  /** The reason not to route a message to an issuer; {@code APPROVED} for none. */
  public ResponseCode screenRouted(CardRequest request, String issuer) {
    return !request.type().isAdvice() && clock.instant().isAfter(refreshed.plus(AGE_MAX))
        ? ResponseCode.LEDGER_UNAVAILABLE
        : Screening.ofRouted(request, tables, suspended, issuer);
  }

  public IssuerLimits limits() {
    return limits;
  }

  public WrongExpiries wrongExpiries() {
    return wrongExpiries;
  }

  public HoldTerms terms(Acceptance acceptance) {
    return tables.holdTerms(acceptance.mcc(), acceptance.entry());
  }

  /** The accounts of a card that has passed {@link #screen}. */
  public CardAccounts accounts(String token) {
    return find(token).orElseThrow();
  }

  public Optional<CardAccounts> find(String token) {
    return cards.find(token).map(CardState::accounts);
  }

  /** The reason to decline a request without asking the ledger; {@code APPROVED} for none. */
  public ResponseCode screen(CardRequest request) {
    Instant now = clock.instant();
    Optional<CardState> card = cards.find(request.key().token());
    ResponseCode code =
        Screening.of(
            request, tables, suspended, card, YearMonth.from(now.atOffset(ZoneOffset.UTC)));
    if (request.type().isAdvice()) {
      return code;
    }
    if (now.isAfter(refreshed.plus(AGE_MAX))) {
      return ResponseCode.LEDGER_UNAVAILABLE;
    }
    if (REVEAL_EXPIRY.contains(code) && wrongExpiries.stops(request)) {
      return ResponseCode.SUSPECTED_FRAUD;
    }
    return code == ResponseCode.APPROVED
            && !request.holdsNothing()
            && limits.isExceededBy(card.orElseThrow().accounts(), request.amount())
        ? ResponseCode.ISSUER_OVER_LIMIT
        : code;
  }
}
