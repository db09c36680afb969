package io.tallystick.fx.app.demo;

import io.tallystick.fx.club.desk.ClubDesk;
import io.tallystick.nostro.simulator.BankDay;
import java.io.IOException;
import java.time.InstantSource;
import java.time.LocalTime;
import java.util.random.RandomGenerator;

/**
 * The value date after {@link DemoRun}, from its morning on: one bank is late, a trade does not
 * match, a bank charge is open, and trades keep arriving. Each task ends by the command that its
 * page shows. Not thread-safe.
 */
public final class LivingDay {
  private static final LocalTime CAPTURE = LocalTime.of(15, 0);

  /** After the second instalment and before the third. */
  private static final LocalTime MORNING = LocalTime.of(9, 40);

  private static final int TRADES = 240;
  private static final int PARTS = 3;
  private static final int STEPS_PER_DEAL = 3;

  /** Euro cents. */
  private static final long CHARGE = 3_500;

  private final DemoDesk opened;
  private final ClubDesk desk;
  private final DemoClock clock;
  private final RandomGenerator random;
  private final String run;
  private int steps;

  public LivingDay(DemoDesk opened, RandomGenerator random) {
    this.opened = opened;
    this.desk = opened.club();
    this.clock = opened.clock();
    this.random = random;
    this.run = Long.toString(desk.captured());
  }

  /** Brings about the three tasks, and lets the clock run at the speed of a real one. */
  public void begin(InstantSource real) throws IOException {
    DemoDay day = DemoDay.open(opened, real.instant());
    clock.set(day.tradeDate(), CAPTURE);
    desk.capture(new DemoTrades(random, day.tradeDate(), day.valueDate(), run).make(TRADES));
    clock.set(day.valueDate(), MORNING);
    BankDay banks = opened.banks(day);
    DemoFunding money = new DemoFunding(banks, desk.schedule(), day.valueDate(), run);
    for (int part = 0; part < PARTS; part++) {
      money.payPart(part);
    }
    banks.charge("EUR", CHARGE);
    banks.close();
    desk.settle();
    desk.capture(spotTrades().nearMiss());
    clock.follow(real);
  }

  /** Settles what is funded. Every few steps two banks capture a deal. */
  public void step() {
    desk.settle();
    steps++;
    if (steps % STEPS_PER_DEAL == 0) {
      desk.capture(spotTrades().make(2));
    }
  }

  /** For a later value date, so that the dues of the open one stay as the page shows them. */
  private DemoTrades spotTrades() {
    DemoDay spot = DemoDay.spot(opened.rules(), clock.instant());
    return new DemoTrades(random, spot.tradeDate(), spot.valueDate(), run + '.' + steps);
  }
}
