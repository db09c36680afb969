package io.tallystick.rehearsal.bilateral;

import io.tallystick.fx.trades.book.Trade;
import io.tallystick.rehearsal.bilateral.Market.Currency;
import java.time.LocalDate;

/**
 * A version of a deal, as one of its banks sees it.
 *
 * @param lots positive if the bank buys the base currency
 */
record Terms(Pair pair, int lots, LocalDate tradeDate, LocalDate valueDate) {

  /** A lot is 16 units of the base currency, so that no amount is rounded. */
  enum Pair {
    EURUSD(Currency.EUR, Currency.USD, "1.25", 2_000),
    USDJPY(Currency.USD, Currency.JPY, "125", 2_000),
    EURJPY(Currency.EUR, Currency.JPY, "156.25", 2_500);

    final Currency base;
    final Currency quote;
    final String rate;
    final long quoteOfLot;

    Pair(Currency base, Currency quote, String rate, long quoteOfLot) {
      this.base = base;
      this.quote = quote;
      this.rate = rate;
      this.quoteOfLot = quoteOfLot;
    }
  }

  Terms mirrored() {
    return withLots(-lots);
  }

  Terms withLots(int other) {
    return new Terms(pair, other, tradeDate, valueDate);
  }

  Terms aDayLater() {
    return new Terms(pair, lots, tradeDate, Market.businessDaysAfter(valueDate, 1));
  }

  /** Minor units, positive if the bank receives them. */
  long amount(Currency currency) {
    if (currency == pair.base) {
      return lots * 1_600L;
    }
    return currency == pair.quote ? -lots * pair.quoteOfLot : 0;
  }

  Legs legs() {
    Currency bought = lots > 0 ? pair.base : pair.quote;
    Currency sold = lots > 0 ? pair.quote : pair.base;
    return new Legs(valueDate, bought, amount(bought), sold, -amount(sold));
  }

  /** The payments of a trade, by which the desks' trades and messages are compared with deals. */
  record Legs(LocalDate valueDate, Currency bought, long received, Currency sold, long paid) {
    static Legs of(Trade side) {
      return new Legs(
          side.terms().valueDate(),
          Currency.valueOf(side.receivedCurrency()),
          side.receivedAmount(),
          Currency.valueOf(side.paidCurrency()),
          side.paidAmount());
    }

    Legs mirrored() {
      return new Legs(valueDate, sold, paid, bought, received);
    }

    long amount(Currency currency) {
      return (currency == bought ? received : 0) - (currency == sold ? paid : 0);
    }
  }
}
