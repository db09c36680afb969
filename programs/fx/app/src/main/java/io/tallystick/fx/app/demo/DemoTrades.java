package io.tallystick.fx.app.demo;

import io.tallystick.fx.trades.book.References;
import io.tallystick.fx.trades.book.Side;
import io.tallystick.fx.trades.book.Terms;
import io.tallystick.fx.trades.book.Trade;
import io.tallystick.fx.trades.book.TradeId;
import io.tallystick.fx.trades.currency.CurrencyPair;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;

/** Trades of one value date as captured by both banks, with occasional errors on one side. */
final class DemoTrades {
  /** One deal in this many has an error: a different amount, date or side, or only one side. */
  private static final int DEALS_FOR_A_SLIP = 1_250;

  private static final int KINDS_OF_SLIPS = 4;
  private static final int RATE_PLACES = 5;

  /** Base amounts are 100,000 to 4,000,000 units in steps of 1,000. */
  private static final int THOUSANDS_MIN = 100;

  private static final int THOUSANDS_MAX = 4_000;
  private static final int UNITS_OF_A_THOUSAND = 1_000;

  private final RandomGenerator random;
  private final LocalDate tradeDate;
  private final LocalDate valueDate;
  private final String run;

  /**
   * @param random equal seeds give equal trades
   * @param run distinguishes the trade ids of several runs
   */
  DemoTrades(RandomGenerator random, LocalDate tradeDate, LocalDate valueDate, String run) {
    this.random = random;
    this.tradeDate = tradeDate;
    this.valueDate = valueDate;
    this.run = run;
  }

  /** Generates trades, two per deal. */
  List<Trade> make(int count) {
    List<Trade> trades = new ArrayList<>(count);
    for (int deal = 0; trades.size() < count; deal++) {
      Trade ours = trade(deal);
      trades.add(ours);
      if (trades.size() < count) {
        boolean slips = deal % DEALS_FOR_A_SLIP == DEALS_FOR_A_SLIP / 2;
        trades.add(slips ? slipped(ours, deal / DEALS_FOR_A_SLIP) : mirrored(ours, ours.terms()));
      }
    }
    return trades;
  }

  /** Both sides of a deal, whose quote amounts differ by a minor unit. */
  List<Trade> nearMiss() {
    Trade ours = trade(0);
    return List.of(ours, slipped(ours, 0));
  }

  private Trade trade(int deal) {
    int bank = random.nextInt(DemoMarket.BANKS.size());
    int other = (bank + 1 + random.nextInt(DemoMarket.BANKS.size() - 1)) % DemoMarket.BANKS.size();
    int pairs = DemoMarket.PAIRS.size();
    // The smaller of two random numbers, so that the first pairs are the most frequent.
    int number = Math.min(random.nextInt(pairs), random.nextInt(pairs));
    CurrencyPair pair = CurrencyPair.parse(DemoMarket.PAIRS.get(number));
    return new Trade(
        new TradeId(DemoMarket.BANKS.get(bank), run + "-" + (deal + 1)),
        DemoMarket.BANKS.get(other),
        random.nextBoolean() ? Side.BUY : Side.SELL,
        terms(pair),
        new References("", "D" + run + "-" + (deal + 1)));
  }

  private Terms terms(CurrencyPair pair) {
    // Within five basis points of the mid rate.
    BigDecimal mood = BigDecimal.valueOf(99_950 + random.nextInt(101), 5);
    BigDecimal rate =
        DemoMarket.USD_RATES
            .get(pair.base())
            .multiply(mood)
            .divide(DemoMarket.USD_RATES.get(pair.quote()), RATE_PLACES, RoundingMode.HALF_EVEN);
    long units = (long) random.nextInt(THOUSANDS_MIN, THOUSANDS_MAX + 1) * UNITS_OF_A_THOUSAND;
    BigDecimal base = BigDecimal.valueOf(units);
    BigDecimal quote = base.multiply(rate);
    return new Terms(
        pair, minor(base, pair.base()), minor(quote, pair.quote()), rate, tradeDate, valueDate);
  }

  private static long minor(BigDecimal amount, String currency) {
    return amount
        .setScale(DemoMarket.SCALES.get(currency), RoundingMode.HALF_EVEN)
        .unscaledValue()
        .longValueExact();
  }

  static Trade mirrored(Trade trade, Terms terms) {
    return new Trade(
        new TradeId(trade.counterparty(), trade.id().id()),
        trade.party(),
        trade.side().mirrored(),
        terms,
        trade.references());
  }

  private Trade slipped(Trade ours, int number) {
    Terms terms = ours.terms();
    Trade theirs = mirrored(ours, terms);
    return switch (number % KINDS_OF_SLIPS) {
      // One minor unit less still agrees with the rate.
      case 0 -> mirrored(ours, changed(terms, terms.quoteAmount() - 1, terms.tradeDate()));
      case 1 -> mirrored(ours, changed(terms, terms.quoteAmount(), tradeDate.minusDays(1)));
      case 2 ->
          new Trade(theirs.id(), theirs.counterparty(), ours.side(), terms, ours.references());
      // The other bank captures an unrelated deal instead.
      default -> trade(Integer.MAX_VALUE / 2 + number);
    };
  }

  private static Terms changed(Terms terms, long quoteAmount, LocalDate tradeDate) {
    return new Terms(
        terms.pair(), terms.baseAmount(), quoteAmount, terms.rate(), tradeDate, terms.valueDate());
  }
}
