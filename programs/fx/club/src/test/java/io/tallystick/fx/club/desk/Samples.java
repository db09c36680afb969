package io.tallystick.fx.club.desk;

import io.tallystick.fx.club.funding.Payment;
import io.tallystick.fx.trades.book.Action;
import io.tallystick.fx.trades.book.References;
import io.tallystick.fx.trades.book.Side;
import io.tallystick.fx.trades.book.Terms;
import io.tallystick.fx.trades.book.Tolerance;
import io.tallystick.fx.trades.book.Trade;
import io.tallystick.fx.trades.book.TradeId;
import io.tallystick.fx.trades.book.TradeMessage;
import io.tallystick.fx.trades.calendar.CutOff;
import io.tallystick.fx.trades.currency.CurrencyPair;
import io.tallystick.fx.trades.currency.Scales;
import io.tallystick.fx.trades.ledger.TableVersions;
import io.tallystick.fx.trades.load.DeskRules;
import io.tallystick.fx.trades.load.DeskTables;
import io.tallystick.fx.trades.load.FixSession;
import io.tallystick.fx.trades.load.Instalments;
import io.tallystick.fx.trades.load.Limits;
import io.tallystick.fx.trades.load.Member;
import io.tallystick.fx.trades.rates.Rates;
import io.tallystick.nostro.money.BankTables;
import io.tallystick.program.calendar.Calendars;
import io.tallystick.program.calendar.ShippedCalendars;
import java.math.BigDecimal;
import java.math.MathContext;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Rules, trades and payments of a small desk: dollars, euros and yen between a few banks. */
public final class Samples {
  static final LocalDate TRADE_DATE = LocalDate.of(2026, 11, 10);
  public static final LocalDate VALUE_DATE = LocalDate.of(2026, 11, 12);
  public static final Instant CAPTURE = Instant.parse("2026-11-10T12:00:00Z");
  static final Instant SETTLE = Instant.parse("2026-11-12T08:00:00Z");

  /** From this time on, the euro has a lower rate and a larger haircut. */
  static final Instant EURO_FALLS = Instant.parse("2026-11-12T10:00:00Z");

  public static final Scales SCALES = new Scales(Map.of("EUR", 2, "USD", 2, "JPY", 0));

  private static final CutOff CUT_OFF = new CutOff(LocalTime.of(6, 30), ZoneId.of("Europe/Berlin"));
  private static final Instant VALID_FROM = Instant.parse("2026-11-01T00:00:00Z");

  private static final Calendars CALENDARS = ShippedCalendars.read();

  private Samples() {}

  /** Limits such as {@code A: EUR 100, all 200}: minor units, and US cents for the total. */
  public static DeskRules rules(String... limits) {
    Map<String, Member> members = new LinkedHashMap<>();
    for (String line : limits) {
      String[] parts = line.split(": *");
      Map<String, Long> amounts = new HashMap<>();
      for (String limit : parts[1].split(", *")) {
        String[] words = limit.split(" ");
        amounts.put(words[0], Long.parseLong(words[1]));
      }
      long all = amounts.remove("all");
      members.put(
          parts[0], new Member(parts[0], "Bank " + parts[0], new Limits(amounts, all), "", ""));
    }
    Instalments thirds = Instalments.parse("34/33/33");
    DeskTables tables =
        new DeskTables(
            members,
            Map.of("EUR", CUT_OFF, "USD", CUT_OFF, "JPY", CUT_OFF),
            Map.of("EUR", thirds, "USD", thirds, "JPY", thirds),
            new Rates(
                List.of(
                    new Rates.Rate("EUR", new BigDecimal("1.1000"), 50_000, VALID_FROM),
                    new Rates.Rate("EUR", new BigDecimal("1.0500"), 80_000, EURO_FALLS),
                    new Rates.Rate("JPY", new BigDecimal("0.006700"), 60_000, VALID_FROM),
                    new Rates.Rate("USD", BigDecimal.ONE, 0, VALID_FROM))),
            Tolerance.NONE);
    return new DeskRules(
        tables,
        CALENDARS,
        SCALES,
        CUT_OFF,
        TableVersions.NONE,
        new BankTables(List.of(), List.of(), tables.members().keySet()),
        Optional.empty(),
        List.of());
  }

  /**
   * A trade such as {@code A/1 buys EUR 100 from B for USD 110}, in minor units; {@code sells …
   * to}.
   */
  public static Trade trade(String text) {
    String[] words = text.split(" ");
    CurrencyPair pair = new CurrencyPair(words[2], words[7]);
    long base = Long.parseLong(words[3]);
    long quote = Long.parseLong(words[8]);
    BigDecimal rate =
        BigDecimal.valueOf(quote, SCALES.of(pair.quote()))
            .divide(BigDecimal.valueOf(base, SCALES.of(pair.base())), MathContext.DECIMAL64);
    return new Trade(
        TradeId.parse(words[0]),
        words[5],
        words[1].equals("buys") ? Side.BUY : Side.SELL,
        new Terms(pair, base, quote, rate, TRADE_DATE, VALUE_DATE),
        References.NONE);
  }

  /** The other bank's side of a trade, with the same id. */
  static Trade mirrored(Trade trade) {
    return new Trade(
        new TradeId(trade.counterparty(), trade.id().id()),
        trade.party(),
        trade.side().mirrored(),
        trade.terms(),
        trade.references());
  }

  /** The same trade with a different quote amount, which does not match the rate. */
  static Trade withQuote(Trade trade, long quoteAmount) {
    Terms terms = trade.terms();
    return new Trade(
        trade.id(),
        trade.counterparty(),
        trade.side(),
        new Terms(
            terms.pair(),
            terms.baseAmount(),
            quoteAmount,
            terms.rate(),
            terms.tradeDate(),
            terms.valueDate()),
        trade.references());
  }

  static Trade withUti(Trade trade, String uti) {
    return new Trade(
        trade.id(), trade.counterparty(), trade.side(), trade.terms(), new References(uti, ""));
  }

  /** The same trade with a value date that is some days later. */
  static Trade later(Trade trade, int days) {
    Terms terms = trade.terms();
    return new Trade(
        trade.id(),
        trade.counterparty(),
        trade.side(),
        new Terms(
            terms.pair(),
            terms.baseAmount(),
            terms.quoteAmount(),
            terms.rate(),
            terms.tradeDate(),
            terms.valueDate().plusDays(days)),
        trade.references());
  }

  /** The same exchange with the inverse currency pair. */
  static Trade inverted(Trade trade) {
    Terms terms = trade.terms();
    return new Trade(
        trade.id(),
        trade.counterparty(),
        trade.side().mirrored(),
        new Terms(
            terms.pair().inverse(),
            terms.quoteAmount(),
            terms.baseAmount(),
            BigDecimal.ONE.divide(terms.rate(), MathContext.DECIMAL64),
            terms.tradeDate(),
            terms.valueDate()),
        trade.references());
  }

  static Payment payment(String bank, String currency, long amount, String reference) {
    return new Payment(bank, currency, amount, reference, false, "test");
  }

  /** Rules of A, B and C, whose BICs are AAAADEFF, BBBBUS33 and CCCCJPJT100, with FIX sessions. */
  public static DeskRules withBics(List<FixSession> sessions) {
    DeskRules rules = rules("A: all 0", "B: all 0", "C: all 0");
    Map<String, String> bics = Map.of("A", "AAAADEFF", "B", "BBBBUS33", "C", "CCCCJPJT100");
    Map<String, Member> members = new LinkedHashMap<>(rules.tables().members());
    members.replaceAll(
        (id, member) ->
            new Member(
                id,
                member.name(),
                member.limits(),
                bics.get(id),
                id.repeat(4) + "00LEI00000000042"));
    DeskTables tables =
        new DeskTables(
            members,
            rules.tables().cutOffs(),
            rules.tables().instalments(),
            rules.tables().rates(),
            Tolerance.NONE);
    return new DeskRules(
        tables,
        rules.calendars(),
        SCALES,
        CUT_OFF,
        rules.versions(),
        rules.banks(),
        Optional.empty(),
        sessions);
  }

  /**
   * A message in short: {@code NEW A/1 buy EUR/USD 1000 1100 B}, then its UTI and what it replaces.
   */
  public static String text(TradeMessage message) {
    Trade trade = message.stated().orElse(null);
    String terms =
        trade == null
            ? ""
            : Stream.of(
                    trade.side().name().toLowerCase(Locale.ROOT),
                    trade.terms().pair(),
                    trade.terms().baseAmount(),
                    trade.terms().quoteAmount(),
                    trade.counterparty(),
                    trade.references().uti())
                .map(Object::toString)
                .collect(Collectors.joining(" "));
    return String.join(
            " ",
            message.action().name(),
            message.bank() + '/' + message.reference(),
            terms,
            message.replaces())
        .replaceAll(" +", " ")
        .strip();
  }

  /**
   * A message on a trade in which A buys euros from B: {@code A new 1 1000}, {@code A amend 2 1
   * 2000} or {@code B cancel c 1}. Its reference precedes the one that it replaces; a UTI may
   * follow the amount.
   */
  public static TradeMessage message(String text) {
    String[] words = text.strip().split(" ");
    String bank = words[0];
    Action action = Action.valueOf(words[1].toUpperCase(Locale.ROOT));
    if (action == Action.CANCEL) {
      return TradeMessage.cancellation(bank, words[2], words[3]);
    }
    int amount = action == Action.NEW ? 3 : 4;
    long euros = Long.parseLong(words[amount]);
    Trade trade =
        trade(
            "%s/%s %s EUR %d with %s for USD %d"
                .formatted(
                    bank,
                    words[2],
                    bank.equals("A") ? "buys" : "sells",
                    euros,
                    bank.equals("A") ? "B" : "A",
                    euros * 11 / 10));
    return TradeMessage.of(
        action,
        words[2],
        action == Action.NEW ? "" : words[3],
        words.length > amount + 1 ? withUti(trade, words[amount + 1]) : trade);
  }
}
