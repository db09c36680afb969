package io.tallystick.fx.app.demo;

import io.tallystick.fx.club.desk.ClubDesk;
import io.tallystick.fx.club.net.Saving;
import io.tallystick.fx.club.net.Schedule;
import io.tallystick.fx.club.position.PositionReader;
import io.tallystick.fx.club.position.Positions;
import io.tallystick.fx.club.report.DayFigures;
import io.tallystick.fx.club.report.DayFigures.Funding;
import io.tallystick.fx.club.report.DayPage;
import io.tallystick.fx.club.report.RiskView;
import io.tallystick.fx.club.report.ScheduleView;
import io.tallystick.fx.club.risk.Room;
import io.tallystick.fx.club.settle.SettlementRun;
import io.tallystick.fx.club.settle.Waiting;
import io.tallystick.fx.formats.file.CapturedFile;
import io.tallystick.fx.formats.file.FileCapture;
import io.tallystick.fx.trades.book.NearMiss;
import io.tallystick.fx.trades.book.Trade;
import io.tallystick.fx.trades.book.TradeState;
import io.tallystick.fx.trades.load.DeskRules;
import io.tallystick.fx.trades.report.Amounts;
import io.tallystick.fx.trades.report.NearMissList;
import io.tallystick.fx.trades.report.TradeCells;
import io.tallystick.nostro.order.PayOut;
import io.tallystick.nostro.reconcile.Reconciliation;
import io.tallystick.nostro.simulator.BankDay;
import io.tallystick.program.demo.Screen;
import io.tallystick.tables.ReadOptions;
import io.tallystick.tables.TextTable;
import java.io.IOException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.time.LocalTime;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedMap;
import java.util.random.RandomGenerator;

/** Simulates a value date of six banks. Each further run on a ledger adds a value date. */
public final class DemoRun {
  private static final int NEAR_MISSES_SHOWN = 5;
  private static final int PARTS = 3;
  private static final double MS_PER_SECOND = 1_000;
  private static final double MINUTES_PER_HOUR = 60;
  private static final LocalTime CAPTURE = LocalTime.of(15, 0);
  private static final LocalTime FIRST_PART = LocalTime.of(7, 0);
  private static final LocalTime LATE_PAYS = LocalTime.of(10, 30);

  private static final String WHO = "demo";

  private final ClubDesk desk;
  private final DeskRules rules;
  private final BankDay banks;
  private final PositionReader balances;
  private final DemoClock clock;
  private final InstantSource real;
  private final Screen screen;
  private final Amounts amounts;
  private final String run;
  private final DemoDay day;
  private final List<Funding> funding = new ArrayList<>();
  private double capturedPerSecond;
  private double settlingSeconds;
  private long settled;
  private long deals;

  /**
   * Creates a run.
   *
   * @param real measures the duration of steps
   */
  public DemoRun(DemoDesk opened, InstantSource real, Screen screen) {
    this.desk = opened.club();
    this.rules = opened.rules();
    this.clock = opened.clock();
    this.real = real;
    this.screen = screen;
    this.amounts = new Amounts(rules.scales());
    this.run = Long.toString(desk.captured());
    this.day = DemoDay.open(opened, real.instant());
    this.banks = opened.banks(day);
    this.balances = opened.balances();
  }

  /** Captures the banks' trades and shows those without a match. */
  public void capture(int trades, RandomGenerator random, Path folder) throws IOException {
    clock.set(day.tradeDate(), CAPTURE);
    List<Trade> made = new DemoTrades(random, day.tradeDate(), day.valueDate(), run).make(trades);
    DemoFiles files = new DemoFiles(folder, new TradeCells(rules.scales()));
    FileCapture capture = new FileCapture(desk);
    long beganMs = real.millis();
    long taken = 0;
    for (String bank : DemoMarket.BANKS) {
      try (CapturedFile file =
          capture.capture(files.write(bank, made), Optional.of(bank), ReadOptions.AUTOMATIC)) {
        taken += file.counts().taken();
        file.firstRefused()
            .forEach(row -> screen.tell("  refused: %s: %s", row.code(), row.message()));
      }
    }
    capturedPerSecond = taken / secondsSince(beganMs);
    screen.tell(
        "%,d trades of %d banks captured%s", taken, DemoMarket.BANKS.size(), rate(taken, beganMs));
    deals = desk.book().matched().filter(one -> one.valueDate().equals(day.valueDate())).count();
    showUnmatched();
  }

  private String rate(long count, long beganMs) {
    double seconds = secondsSince(beganMs);
    return String.format(Locale.ROOT, " in %.1f s: %,.0f a second", seconds, count / seconds);
  }

  private double secondsSince(long beganMs) {
    return Math.max(1, real.millis() - beganMs) / MS_PER_SECOND;
  }

  /** Trades captured per second. */
  public double capturedPerSecond() {
    return capturedPerSecond;
  }

  /** Trades settled per second, over all runs. */
  public double settledPerSecond() {
    return settlingSeconds == 0 ? 0 : settled / settlingSeconds;
  }

  private void showUnmatched() {
    List<Trade> unmatched =
        desk.book()
            .trades(TradeState.ALLEGED)
            .filter(trade -> trade.terms().valueDate().equals(day.valueDate()))
            .toList();
    screen.tell("%,d of them matched; %d did not:", 2 * deals, unmatched.size());
    NearMissList list = new NearMissList(desk.book(), rules.scales());
    DemoMarket.BANKS.stream()
        .flatMap(bank -> desk.book().nearMisses(bank).stream())
        .filter(miss -> isFirst(miss))
        .limit(NEAR_MISSES_SHOWN)
        .forEach(miss -> screen.tell("  nearly: %s", list.text(miss)));
  }

  /** Both banks see a near miss; shows it once. */
  private static boolean isFirst(NearMiss miss) {
    return miss.ours().bank().compareTo(miss.theirs().bank()) < 0;
  }

  /** Nets, funds and settles the trades. One bank funds late. */
  public void settle(Path reports) throws IOException {
    Schedule schedule = desk.schedule();
    List<Saving> savings = schedule.savings().getOrDefault(day.valueDate(), List.of());
    screen.tell("");
    screen.tell("value date %s, gross and net positions:", day.valueDate());
    screen.show(new ScheduleView(amounts).savings(savings));
    screen.tell("");
    DemoFunding money = new DemoFunding(banks, schedule, day.valueDate(), run);
    SettlementRun latest = null;
    for (int part = 0; part < PARTS; part++) {
      // Keeps the curve flat until the payment: funds arrive at once.
      note(FIRST_PART.plusHours(part).minusMinutes(1), money);
      clock.set(day.valueDate(), FIRST_PART.plusHours(part));
      money.payPart(part);
      latest = settleOnce(money, "all but " + DemoMarket.LATE + " paid part " + (part + 1));
    }
    SortedMap<String, SortedMap<String, Integer>> waits = DayFigures.waits(latest.waiting());
    latest.waiting().stream().filter(one -> one.missing() > 0).findFirst().ifPresent(this::explain);
    showRisk();
    note(LATE_PAYS.minusMinutes(1), money);
    clock.set(day.valueDate(), LATE_PAYS);
    money.payLate();
    settleOnce(money, DemoMarket.LATE + " paid late");
    Path page =
        new DayPage(amounts, rules.matching().zone())
            .write(
                reports.resolve("index.html"),
                new DayFigures(
                    day.valueDate(),
                    DayFigures.State.OPEN,
                    settled,
                    money.paid(),
                    List.of(),
                    funding,
                    savings,
                    waits,
                    true),
                List.of());
    screen.tell("");
    screen.tell("charts are in %s", page);
  }

  private SettlementRun settleOnce(DemoFunding money, String what) {
    long beganMs = real.millis();
    SettlementRun result = desk.settle();
    settlingSeconds += secondsSince(beganMs);
    settled += result.settled().size();
    LocalTime time = note(clock.instant().atZone(rules.matching().zone()).toLocalTime(), money);
    int count = result.settled().size();
    String format = "%s %s: %,d trades settled%s; %,d wait";
    screen.tell(format, time, what, count, rate(count, beganMs), result.waiting().size());
    return result;
  }

  private LocalTime note(LocalTime time, DemoFunding money) {
    double hour = time.getHour() + time.getMinute() / MINUTES_PER_HOUR;
    double share = deals == 0 ? 0 : settled * 100.0 / deals;
    funding.add(new Funding(hour, money.paidInPercent(), share));
    return time;
  }

  private void explain(Waiting one) {
    String missing =
        one.currency().equals("USD")
            ? "USD " + Amounts.dollars(one.missing())
            : amounts.named(one.missing(), one.currency());
    String format = "  for example %s and %s: %s fails %s, %s are missing";
    screen.tell(format, one.trade(), one.match(), one.bank(), one.reason(), missing);
  }

  /** Each bank's headroom by test, for currency limits that of the most used one. */
  private void showRisk() {
    TextTable table =
        new TextTable("bank", "account value", "tightest short position", "all short positions");
    RiskView view = new RiskView(amounts);
    for (String bank : DemoMarket.BANKS) {
      List<Room> rooms = desk.risk(bank).rooms();
      Room tightest =
          rooms.subList(1, rooms.size() - 1).stream()
              .min(
                  Comparator.comparingDouble(
                      room -> DemoMarket.dollars(room.amount(), room.currency())))
              .orElseThrow();
      table.row(
          bank,
          view.text(rooms.get(0)),
          tightest.currency() + " " + view.text(tightest),
          view.text(rooms.get(rooms.size() - 1)));
    }
    screen.tell("  headroom in the three risk tests:");
    screen.show(table);
  }

  /** Closes the value date. */
  public void close() {
    clock.set(day.valueDate(), LocalTime.NOON);
    boolean closed = desk.closeDay(day.valueDate()).isClosed();
    desk.save();
    screen.tell(
        "value date %s %s", day.valueDate(), closed ? "is closed" : "stays open: a bank is short");
  }

  /** Pays out the long balances, and compares each nostro account with the ledger. */
  public void payOut() throws IOException {
    Positions positions = balances.posted();
    int orders = 0;
    for (String bank : DemoMarket.BANKS) {
      for (String currency : DemoMarket.SCALES.keySet()) {
        long balance = positions.of(bank).balance(currency);
        if (balance > 0) {
          banks.pay(new PayOut(bank, currency, balance, "demo-" + run + "-out"), WHO);
          orders++;
        }
      }
    }
    screen.tell("long balances paid out by %d payment orders", orders);
    for (Reconciliation account : banks.close()) {
      screen.tell("  %s", banks.summary(account));
    }
  }
}
