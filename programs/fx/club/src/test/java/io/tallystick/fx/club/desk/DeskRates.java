package io.tallystick.fx.club.desk;

import io.tallystick.base.Checks;
import io.tallystick.client.ClientOptions;
import io.tallystick.client.LedgerClient;
import io.tallystick.fx.club.net.Nets;
import io.tallystick.fx.trades.book.MatchedTrade;
import io.tallystick.fx.trades.book.References;
import io.tallystick.fx.trades.book.Side;
import io.tallystick.fx.trades.book.Terms;
import io.tallystick.fx.trades.book.Tolerance;
import io.tallystick.fx.trades.book.Trade;
import io.tallystick.fx.trades.book.TradeId;
import io.tallystick.fx.trades.booking.Capture;
import io.tallystick.fx.trades.calendar.CutOff;
import io.tallystick.fx.trades.currency.CurrencyPair;
import io.tallystick.fx.trades.currency.Scales;
import io.tallystick.fx.trades.ledger.Code;
import io.tallystick.fx.trades.ledger.TableVersions;
import io.tallystick.fx.trades.load.DeskRules;
import io.tallystick.fx.trades.load.DeskTables;
import io.tallystick.fx.trades.load.Instalments;
import io.tallystick.fx.trades.load.Limits;
import io.tallystick.fx.trades.load.Member;
import io.tallystick.fx.trades.rates.Rates;
import io.tallystick.nostro.money.BankTables;
import io.tallystick.program.calendar.ShippedCalendars;
import io.tallystick.program.remote.RemoteLedger;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;

/**
 * Measures a desk of 70 members and 18 currencies: trades captured by both sides, their settlement
 * on the node in the first argument, and the netting of a million trades in memory.
 */
final class DeskRates {
  private static final int MEMBERS = 70;

  /**
   * Number of members that trade on the node, because each must first be funded in every currency.
   */
  private static final int FUNDED = 10;

  private static final int LIST = 5_000;
  private static final int NETTED = 1_000_000;
  private static final long FUNDS = 50_000_000_000_000L;
  private static final List<String> CURRENCIES =
      List.of(
          "AUD", "BRL", "CAD", "CHF", "CZK", "DKK", "EUR", "GBP", "HUF", "JPY", "MXN", "NOK", "NZD",
          "PLN", "SEK", "SGD", "USD", "ZAR");

  private final Random random = new Random(31);
  private final DeskRules rules = rules();
  private Instant now = Samples.CAPTURE;

  private DeskRates() {}

  /**
   * @param arguments URL of a new node whose {@code control} requires no approvals, and the number
   *     of trades
   */
  public static void main(String[] arguments) throws Exception {
    DeskRates rates = new DeskRates();
    try (LedgerClient client = LedgerClient.connect(ClientOptions.of(arguments[0]))) {
      rates.live(new RemoteLedger(client, Code::isOurs), Integer.parseInt(arguments[1]));
    }
    rates.net();
  }

  private void live(RemoteLedger ledger, int count) throws Exception {
    Path snapshot = Files.createTempDirectory("desk").resolve("snapshot");
    ClubDesk desk = Clubs.open(ledger, rules, snapshot, () -> now);
    for (int member = 0; member < FUNDED; member++) {
      for (String currency : CURRENCIES) {
        desk.payIn(Samples.payment("M" + member, currency, FUNDS, "funds"));
      }
    }
    List<List<Trade>> lists = new ArrayList<>();
    for (int from = 0; from < count; from += LIST) {
      List<Trade> list = new ArrayList<>();
      IntStream.range(from, Math.min(count, from + LIST))
          .mapToObj(number -> trade(number, FUNDED))
          .forEach(trade -> list.addAll(trade.sides()));
      lists.add(list);
    }
    long started = System.nanoTime();
    for (List<Trade> list : lists) {
      Checks.that(desk.capture(list).stream().allMatch(Capture::isTaken), "all are taken");
    }
    tell("capture and match, trades of two sides", count, started);
    now = Samples.SETTLE;
    desk.openDay(Samples.VALUE_DATE);
    started = System.nanoTime();
    Checks.equal(desk.settle().settled().size(), count, "settled trades");
    tell("settle", count, started);
    desk.save();
    started = System.nanoTime();
    Clubs.open(ledger, rules, snapshot, () -> now);
    tell("open again with a snapshot", count, started);
    Files.delete(snapshot);
    started = System.nanoTime();
    Clubs.open(ledger, rules, snapshot, () -> now);
    tell("open again without one", count, started);
  }

  private void net() {
    List<MatchedTrade> trades =
        IntStream.range(0, NETTED).mapToObj(number -> trade(number, MEMBERS)).toList();
    long started = System.nanoTime();
    Nets nets = new Nets();
    trades.forEach(trade -> trade.sides().forEach(nets::add));
    Checks.equal(nets.all().size(), (long) MEMBERS * CURRENCIES.size(), "nets");
    tell("net", NETTED, started);
  }

  /**
   * Prints the rate, and the CPU time of this process, since other processes may use the machine.
   */
  private static void tell(String what, int count, long startedNs) {
    double seconds = (System.nanoTime() - startedNs) / 1e9;
    double processor =
        ProcessHandle.current().info().totalCpuDuration().orElse(Duration.ZERO).toMillis() / 1e3;
    System.out.printf(
        "%s: %d in %.2f s, %.0f a second; %.1f s of CPU time until here%n",
        what, count, seconds, count / seconds, processor);
  }

  private MatchedTrade trade(int number, int members) {
    int party = random.nextInt(members);
    int other = (party + 1 + random.nextInt(members - 1)) % members;
    int base = random.nextInt(CURRENCIES.size());
    int quote = (base + 1 + random.nextInt(CURRENCIES.size() - 1)) % CURRENCIES.size();
    long amount = 100L * (1 + random.nextInt(100_000_000));
    CurrencyPair pair = new CurrencyPair(CURRENCIES.get(base), CURRENCIES.get(quote));
    int places = rules.scales().of(pair.quote()) - rules.scales().of(pair.base());
    Terms terms =
        new Terms(
            pair,
            amount,
            BigDecimal.valueOf(amount).movePointRight(places).longValueExact(),
            BigDecimal.ONE,
            Samples.TRADE_DATE,
            Samples.VALUE_DATE);
    Trade trade =
        new Trade(
            new TradeId("M" + party, Integer.toString(number)),
            "M" + other,
            Side.BUY,
            terms,
            References.NONE);
    return new MatchedTrade(trade, Samples.mirrored(trade));
  }

  private static DeskRules rules() {
    Map<String, Member> members = new LinkedHashMap<>();
    for (int number = 0; number < MEMBERS; number++) {
      members.put("M" + number, new Member("M" + number, "", new Limits(Map.of(), 0), "", ""));
    }
    CutOff cutOff = new CutOff(LocalTime.of(6, 30), ZoneOffset.UTC);
    Map<String, CutOff> cutOffs = new HashMap<>();
    Map<String, Instalments> instalments = new HashMap<>();
    Map<String, Integer> scales = new HashMap<>();
    List<Rates.Rate> rates = new ArrayList<>();
    for (String currency : CURRENCIES) {
      cutOffs.put(currency, cutOff);
      instalments.put(currency, Instalments.parse("34/33/33"));
      scales.put(currency, currency.equals("JPY") ? 0 : 2);
      rates.add(new Rates.Rate(currency, BigDecimal.ONE, 50_000, Samples.CAPTURE));
    }
    return new DeskRules(
        new DeskTables(members, cutOffs, instalments, new Rates(rates), Tolerance.NONE),
        ShippedCalendars.read(),
        new Scales(scales),
        cutOff,
        TableVersions.NONE,
        new BankTables(List.of(), List.of(), members.keySet()),
        Optional.empty(),
        List.of());
  }
}
