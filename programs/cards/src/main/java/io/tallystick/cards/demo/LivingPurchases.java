package io.tallystick.cards.demo;

import io.tallystick.cards.acceptor.Acceptor;
import io.tallystick.cards.acceptor.CardDirectory;
import io.tallystick.cards.drive.Driver;
import io.tallystick.cards.drive.Schedule;
import io.tallystick.cards.token.CardKeys;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.traffic.card.CardTraffic;
import io.tallystick.traffic.card.TestCard;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;

/** A trickle of purchases with prepaid cards, through a real acceptor. Not thread-safe. */
public final class LivingPurchases implements AutoCloseable {
  private static final int CARDS = 400;
  private static final int RATE_MIN = 6;
  private static final int RATE_MAX = 16;
  private static final int SECONDS = 3;

  private final InstantSource clock;
  private final RandomGenerator random;
  private final CardDirectory directory;
  private final Acceptor acceptor;
  private final CardTraffic traffic;

  /** Opens the cards, and an acceptor on a free port of this machine. */
  public LivingPurchases(
      Ledger ledger, CardKeys keys, InstantSource clock, RandomGenerator random) {
    DemoCards cards = new DemoCards(ledger, keys, clock, line -> {});
    this.clock = clock;
    this.random = random;
    List<TestCard> used = new ArrayList<>(cards.open(CARDS));
    // The first card has no money, so that some requests are declined.
    used.addAll(Collections.nCopies(CARDS / 10, used.get(0)));
    this.traffic =
        new CardTraffic(used, DemoCards.ACQUIRER.bin(), random, clock.instant(), purchase -> {});
    this.directory = CardDirectory.read(ledger, clock, cards);
    this.acceptor =
        new Acceptor(ledger, directory, keys, Acceptor.Settings.onLoopback(), clock, cards);
  }

  /** Sends requests for a few seconds. */
  public void step() {
    directory.refresh();
    Schedule schedule = new Schedule(1, random.nextInt(RATE_MIN, RATE_MAX), 0, SECONDS);
    new Driver(schedule, traffic, System::nanoTime, progress -> {})
        .run(acceptor.address(), Optional.empty(), clock.instant());
  }

  @Override
  public void close() {
    acceptor.close();
  }
}
