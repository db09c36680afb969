package io.tallystick.fx.club.desk;

import io.tallystick.fx.club.funding.Payment;
import io.tallystick.fx.trades.book.Trade;
import io.tallystick.fx.trades.book.TradeId;
import java.util.List;
import java.util.Random;

/** Random trades and payments of three banks, with so few values that trades match and repeat. */
final class RandomSteps {
  static final List<String> BANKS = List.of("A", "B", "C");
  static final List<String> CURRENCIES = List.of("EUR", "JPY", "USD");

  private static final int TRADE_IDS = 40;
  private static final int UTIS = 8;

  private RandomSteps() {}

  static TradeId tradeId(Random random) {
    return new TradeId(BANKS.get(random.nextInt(3)), Integer.toString(random.nextInt(TRADE_IDS)));
  }

  static Payment payment(Random random) {
    return Samples.payment(
        BANKS.get(random.nextInt(3)),
        CURRENCIES.get(random.nextInt(3)),
        (1 + random.nextInt(3)) * 400L,
        "r" + random.nextInt(6));
  }

  static Trade trade(Random random) {
    int party = random.nextInt(BANKS.size());
    String other = random.nextInt(30) == 0 ? "X" : BANKS.get((party + 1 + random.nextInt(2)) % 3);
    int amount = (1 + random.nextInt(4)) * 500;
    boolean isYen = random.nextInt(4) == 0;
    Trade trade =
        Samples.trade(
            "%s/%d %s EUR %d %s %s for %s %d"
                .formatted(
                    BANKS.get(party),
                    random.nextInt(40),
                    random.nextBoolean() ? "buys" : "sells",
                    amount,
                    "from",
                    other,
                    isYen ? "JPY" : "USD",
                    isYen ? amount * 3 / 2 : amount * 11 / 10));
    if (random.nextInt(20) == 0) {
      return Samples.withQuote(trade, amount * 2L);
    }
    Trade named =
        random.nextInt(4) == 0 ? Samples.withUti(trade, "U" + random.nextInt(UTIS)) : trade;
    return random.nextInt(4) == 0 ? Samples.inverted(named) : named;
  }
}
