package io.tallystick.fx.app.demo;

import io.tallystick.fx.app.kind.DeskBank;
import io.tallystick.fx.club.day.DayClose;
import io.tallystick.fx.club.day.DayClose.ShortBank;
import io.tallystick.fx.club.defaults.DefaultProcedure;
import io.tallystick.fx.club.defaults.Offer;
import io.tallystick.fx.club.defaults.Payable;
import io.tallystick.fx.club.desk.ClubDesk;
import io.tallystick.fx.club.event.defaults.Quote;
import io.tallystick.fx.club.report.DefaultsView;
import io.tallystick.fx.trades.book.References;
import io.tallystick.fx.trades.book.Side;
import io.tallystick.fx.trades.book.Terms;
import io.tallystick.fx.trades.book.Trade;
import io.tallystick.fx.trades.book.TradeId;
import io.tallystick.fx.trades.currency.CurrencyPair;
import io.tallystick.fx.trades.report.Amounts;
import io.tallystick.nostro.order.PayOut;
import io.tallystick.nostro.simulator.BankDay;
import io.tallystick.program.demo.Screen;
import java.io.IOException;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalTime;
import java.util.List;

/**
 * Two further value dates: a bank defaults on the first, and its debt is recovered on the second.
 * The desk ends with all banks in good standing, so that the demonstration can run again.
 */
public final class DemoDefault {
  private static final String DEFAULTER = DemoMarket.LATE;
  private static final String PROVIDER = "ECHO";
  private static final String EUR = "EUR";
  private static final String USD = "USD";
  private static final CurrencyPair PAIR = new CurrencyPair(EUR, USD);
  private static final Quote TRADED = new Quote(PAIR, DemoMarket.USD_RATES.get(EUR));

  /** The euro has fallen by more than its haircut; otherwise no loss would remain. */
  private static final Quote FALLEN = new Quote(PAIR, new BigDecimal("0.95"));

  private static final int CENTS_PLACES = 2;
  private static final long MILLION_IN_CENTS = 100_000_000;

  /** The defaulter pays a tenth of its dues, which is enough to pass the risk tests. */
  private static final int PAID_FRACTION = 10;

  private static final LocalTime CAPTURE = LocalTime.of(15, 0);
  private static final LocalTime FUNDING = LocalTime.of(9, 0);

  private record Deal(String buyer, String seller, long euroCents) {}

  private static final List<Deal> DEALS =
      List.of(
          new Deal(DEFAULTER, "ALPHA", 6 * MILLION_IN_CENTS),
          new Deal(DEFAULTER, "BRAVO", 4 * MILLION_IN_CENTS),
          new Deal("DELTA", "CEDAR", 5 * MILLION_IN_CENTS));

  private final DemoDesk opened;
  private final ClubDesk desk;
  private final DefaultProcedure defaults;
  private final DemoClock clock;
  private final Screen screen;
  private final Amounts amounts;

  private final String run;
  private int references;

  public DemoDefault(DemoDesk opened, Screen screen) {
    this.opened = opened;
    this.desk = opened.club();
    this.defaults = desk.defaults();
    this.clock = opened.clock();
    this.screen = screen;
    this.amounts = new Amounts(opened.rules().scales());

    this.run = Long.toString(desk.captured());
  }

  /**
   * @param now the real time, from which the dates follow
   */
  public void run(Instant now) throws IOException {
    DemoDay day = DemoDay.open(opened, now);
    clock.set(day.tradeDate(), CAPTURE);
    DEALS.forEach(deal -> capture(deal, day));
    BankDay banks = banks(day);
    fund(banks);
    screen.tell("");
    screen.tell(
        "%s buys euros from ALPHA and BRAVO, and pays only a tenth of the dollars", DEFAULTER);
    close(day);
    payOut(banks);

    defaults.suspend(DEFAULTER, "");
    screen.tell("%s is suspended", DEFAULTER);
    close(day);
    cover(banks);
    defaults.shareLoss(DEFAULTER, USD, "");
    screen.tell("its counterparties share the remaining loss:");
    screen.show(DefaultsView.claims(defaults.book().claims(), amounts).table());
    payOut(banks);
    banks.close();

    recover(DemoDay.open(opened, now));
    desk.save();
  }

  private BankDay banks(DemoDay day) {
    clock.set(day.valueDate(), FUNDING);
    return opened.banks(day);
  }

  private void capture(Deal deal, DemoDay day) {
    long dollars = dollarCents(TRADED, deal.euroCents);
    Terms terms =
        new Terms(PAIR, deal.euroCents, dollars, TRADED.rate(), day.tradeDate(), day.valueDate());
    String id = reference();
    Trade ours =
        new Trade(new TradeId(deal.buyer, id), deal.seller, Side.BUY, terms, References.NONE);
    desk.capture(List.of(ours, DemoTrades.mirrored(ours, terms)));
  }

  private static long dollarCents(Quote quote, long euroCents) {
    return quote
        .worth(EUR, BigDecimal.valueOf(euroCents, CENTS_PLACES), CENTS_PLACES)
        .unscaledValue()
        .longValueExact();
  }

  private void fund(BankDay banks) throws IOException {
    for (Deal deal : DEALS) {
      long due = dollarCents(TRADED, deal.euroCents);
      banks.receive(deal.seller, EUR, deal.euroCents, reference());
      banks.receive(
          deal.buyer, USD, deal.buyer.equals(DEFAULTER) ? due / PAID_FRACTION : due, reference());
    }
    banks.report();
  }

  private void close(DemoDay day) {
    DayClose close = desk.closeDay(day.valueDate());
    screen.tell("value date %s %s", day.valueDate(), close.isClosed() ? "is closed" : "stays open");
    for (ShortBank one : close.shorts()) {
      screen.tell("  %s is short of %s", one.bank(), amounts.named(one.amount(), one.currency()));
    }
  }

  private void payOut(BankDay banks) throws IOException {
    List<Payable> payable = defaults.payOuts().payable();
    screen.tell("pay-outs:");
    screen.show(DefaultsView.payable(payable, amounts).table());
    for (Payable one : payable) {
      if (one.amount() > 0) {
        banks.pay(new PayOut(one.bank(), one.currency(), one.amount(), reference()), "demo");
      }
    }
  }

  private void cover(BankDay banks) throws IOException {
    long amount = dollarCents(FALLEN, opened.balances().available().of(DEFAULTER).balance(EUR));
    banks.receive(PROVIDER, USD, amount, reference());
    banks.report();
    defaults.cover(
        DEFAULTER,
        new Offer(PROVIDER, USD, amount, FALLEN, reference(), /* isRateChecked= */ true));
    new DeskBank(opened).collectDebts(opened.ledger());
    screen.tell(
        "the euro has fallen to %s: %s buys the euros of %s for %s",
        FALLEN.rate(), PROVIDER, DEFAULTER, amounts.named(amount, USD));
  }

  private void recover(DemoDay day) throws IOException {
    BankDay banks = banks(day);
    long owed = defaults.book().unrecovered(DEFAULTER, USD);
    banks.receive(DEFAULTER, USD, owed, reference());
    banks.report();
    new DeskBank(opened).collectDebts(opened.ledger());
    close(day);
    screen.tell(
        "%s has paid %s, which returns in proportion:", DEFAULTER, amounts.named(owed, USD));
    screen.show(DefaultsView.claims(defaults.book().claims(), amounts).table());
    defaults.reinstate(DEFAULTER, "");
    screen.tell("%s is reinstated", DEFAULTER);
    payOut(banks);
    banks.close().forEach(account -> screen.tell("  %s", banks.summary(account)));
  }

  private String reference() {
    references++;
    return "default-" + run + '-' + references;
  }
}
