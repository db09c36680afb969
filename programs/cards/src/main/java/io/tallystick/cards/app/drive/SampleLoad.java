package io.tallystick.cards.app.drive;

import io.tallystick.cards.authorisation.AcceptorEvents;
import io.tallystick.cards.authorisation.CardDirectory;
import io.tallystick.cards.authorisation.link.Acceptor;
import io.tallystick.cards.authorisation.routed.log.CardNumberStore;
import io.tallystick.cards.scheme.card.CardAccounts;
import io.tallystick.cards.scheme.card.CardState;
import io.tallystick.cards.scheme.card.KnownCards;
import io.tallystick.cards.scheme.event.cardholder.CardStatus;
import io.tallystick.cards.scheme.ledger.Ids;
import io.tallystick.cards.scheme.table.Row;
import io.tallystick.cards.scheme.table.TableName;
import io.tallystick.cards.scheme.table.Tables;
import io.tallystick.cards.scheme.token.CardKeys;
import io.tallystick.cards.scheme.token.CardTokens;
import io.tallystick.iso8583.Dialect;
import io.tallystick.program.ledger.DryLedger;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.PublicId;
import io.tallystick.program.ledger.Settled;
import io.tallystick.protocol.Id;
import io.tallystick.traffic.card.CardTraffic;
import io.tallystick.traffic.card.IssuerLink;
import io.tallystick.traffic.card.SimulatedIssuer;
import io.tallystick.traffic.card.TestCard;
import io.tallystick.traffic.link.Connector;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.time.Instant;
import java.time.InstantSource;
import java.time.YearMonth;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/**
 * The rounds of a warm-up: the load test's traffic to a temporary acceptor on loopback. That has
 * its own members, cards, issuer and key, and a {@link DryLedger}.
 */
public final class SampleLoad {
  private static final String ACQUIRER_BIN = "500000";
  private static final String ISSUER_BIN = "400000";
  private static final String ROUTED_BIN = "410000";
  private static final YearMonth EXPIRY = YearMonth.of(2099, 12);
  private static final int CARDS = 2_000;
  private static final Schedule ROUND = new Schedule(8, 5_000, 0, 1);

  private final Ledger ledger;
  private final InstantSource clock;
  private final boolean routes;
  private final CardKeys keys = CardKeys.create(new SecureRandom());
  private final List<TestCard> cards = new ArrayList<>();
  private final KnownCards states = new KnownCards();

  /**
   * @param routes whether every second card is routed
   */
  public SampleLoad(Ledger ledger, InstantSource clock, boolean routes) {
    this.routes = routes;
    this.ledger = ledger;
    this.clock = clock;
  }

  /** Sends requests for a second, and awaits their responses. */
  public DriveFigures round() {
    if (cards.isEmpty()) {
      issueCards();
    }
    Ledger dry = new DryLedger(ledger);
    AcceptorEvents ignored = (code, text) -> {};
    CardDirectory directory = CardDirectory.of(dry, clock, ignored, tables(), states);
    CardTraffic traffic =
        new CardTraffic(cards, ACQUIRER_BIN, new Random(1), clock.instant(), purchase -> {});
    Acceptor.Settings settings = Acceptor.Settings.onLoopback().routing(new DiscardedNumbers());
    // The issuer's link ends last, since the acceptor waits for its answers.
    try (Connector connector = new Connector();
        Acceptor acceptor = new Acceptor(dry, directory, keys, settings, clock, ignored)) {
      if (routes) {
        SimulatedIssuer issuer = new SimulatedIssuer(card -> false, message -> {});
        IssuerLink.Host host =
            new IssuerLink.Host(ROUTED_BIN, Optional.empty(), Dialect.DEFAULT, issuer::answer);
        new IssuerLink(connector, acceptor.address(), host).signOn(clock.instant());
      }
      return new Driver(ROUND, traffic, System::nanoTime, line -> {})
          .run(acceptor.address(), Optional.empty(), clock.instant());
    }
  }

  private void issueCards() {
    CardTokens tokens = new CardTokens(keys, first -> "");
    Ids ids = new Ids();
    for (int number = 0; number < CARDS; number++) {
      TestCard card = TestCard.withCheckDigit(ISSUER_BIN + (100_000_000 + number), "EUR", EXPIRY);
      byte[] digits = card.number().getBytes(StandardCharsets.US_ASCII);
      CardAccounts accounts =
          new CardAccounts(tokens.seal(digits, 0, digits.length).token(), "B", "EUR");
      CardState state = new CardState(accounts, 1, EXPIRY, Optional.empty(), CardStatus.ACTIVE);
      states.apply(Settled.of(state.posting("warm-up", ids), PublicId.NONE, number + 1L));
      cards.add(card);
      if (routes) {
        cards.add(TestCard.withCheckDigit(ROUTED_BIN + (100_000_000 + number), "EUR", EXPIRY));
      }
    }
  }

  private static Tables tables() {
    return Tables.of(
        Map.of(
            TableName.MEMBERS, List.of(member("A"), member("B"), member("C")),
            TableName.BINS,
                List.of(
                    bin("A", ACQUIRER_BIN, ""),
                    bin("B", ISSUER_BIN, ""),
                    bin("C", ROUTED_BIN, "yes")),
            TableName.LINKS, List.of(link("A", "acquirer"), link("C", "issuer"))));
  }

  private static Row member(String code) {
    return new Row("", 1, Map.of("member", code, "currencies", "EUR"));
  }

  private static Row bin(String member, String bin, String routed) {
    return new Row(
        "", 1, Map.of("member", member, "from", bin, "to", bin, "country", "DE", "routed", routed));
  }

  private static Row link(String member, String role) {
    return new Row("", 1, Map.of("member", member, "role", role));
  }

  private static final class DiscardedNumbers implements CardNumberStore {
    @Override
    public Optional<Id> identity() {
      return Optional.empty();
    }

    @Override
    public CompletableFuture<Void> store(String token, byte[] digits) {
      return CompletableFuture.completedFuture(null);
    }

    @Override
    public Map<String, byte[]> find(Set<String> tokens) {
      return Map.of();
    }

    @Override
    public void erase(Instant storedBefore, Set<String> except) {}
  }
}
