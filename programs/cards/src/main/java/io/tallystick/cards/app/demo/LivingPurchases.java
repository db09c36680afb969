package io.tallystick.cards.app.demo;

import io.tallystick.cards.app.drive.Schedule;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.traffic.card.CardTraffic;
import io.tallystick.traffic.card.TestCard;
import java.io.IOException;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.random.RandomGenerator;

/** A trickle of purchases through a real acceptor. Not thread-safe. */
public final class LivingPurchases implements AutoCloseable {
  private static final int CARDS = 400;
  private static final int RATE_MIN = 6;
  private static final int RATE_MAX = 16;
  private static final int SECONDS = 3;

  private final RandomGenerator random;
  private final DemoAcceptor acceptor;
  private final CardTraffic traffic;

  /** Opens the cards, and an acceptor on a free port of this machine. */
  public LivingPurchases(
      Ledger ledger,
      DemoRun.Place place,
      boolean isRouted,
      InstantSource clock,
      RandomGenerator random)
      throws IOException {
    DemoCards cards = new DemoCards(ledger, place, isRouted, clock, line -> {});
    this.random = random;
    List<TestCard> used = new ArrayList<>(cards.open(CARDS));
    // The first card has no money, so that some requests are declined.
    used.addAll(Collections.nCopies(CARDS / 10, used.get(0)));
    this.traffic =
        new CardTraffic(used, DemoCards.ACQUIRER.bin(), random, clock.instant(), purchase -> {});
    this.acceptor = cards.startAcceptor();
  }

  /** Sends requests for a few seconds. */
  public void step() {
    Schedule schedule = new Schedule(1, random.nextInt(RATE_MIN, RATE_MAX), 0, SECONDS);
    acceptor.drive(schedule, traffic);
  }

  @Override
  public void close() {
    acceptor.close();
  }
}
