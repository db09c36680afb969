package io.tallystick.cards.app.drive;

import io.tallystick.cards.authorisation.AcceptorEvents;
import io.tallystick.cards.authorisation.CardDirectory;
import io.tallystick.cards.authorisation.link.Acceptor;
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
import io.tallystick.program.ledger.DryLedger;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.PublicId;
import io.tallystick.program.ledger.Settled;
import io.tallystick.traffic.card.CardTraffic;
import io.tallystick.traffic.card.TestCard;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.time.InstantSource;
import java.time.YearMonth;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;

/**
 * The rounds of a warm-up: the load test's traffic to a temporary acceptor on loopback. That has
 * its own members, cards and key, and a {@link DryLedger}.
 */
public final class SampleLoad {
  private static final String ACQUIRER_BIN = "500000";
  private static final String ISSUER_BIN = "400000";
  private static final YearMonth EXPIRY = YearMonth.of(2099, 12);
  private static final int CARDS = 2_000;
  private static final Schedule ROUND = new Schedule(8, 5_000, 0, 1);

  private final Ledger ledger;
  private final InstantSource clock;
  private final CardKeys keys = CardKeys.create(new SecureRandom());
  private final List<TestCard> cards = new ArrayList<>();
  private final KnownCards states = new KnownCards();

  public SampleLoad(Ledger ledger, InstantSource clock) {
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
    try (Acceptor acceptor =
        new Acceptor(dry, directory, keys, Acceptor.Settings.onLoopback(), clock, ignored)) {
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
    }
  }

  private static Tables tables() {
    return Tables.of(
        Map.of(
            TableName.MEMBERS, List.of(member("A"), member("B")),
            TableName.BINS, List.of(bin("A", ACQUIRER_BIN), bin("B", ISSUER_BIN)),
            TableName.LINKS, List.of(new Row("", 1, Map.of("member", "A")))));
  }

  private static Row member(String code) {
    return new Row("", 1, Map.of("member", code, "currencies", "EUR"));
  }

  private static Row bin(String member, String bin) {
    return new Row("", 1, Map.of("member", member, "from", bin, "to", bin, "country", "DE"));
  }
}
