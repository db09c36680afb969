package io.tallystick.fx.club.desk;

import io.tallystick.fx.trades.book.Trade;
import io.tallystick.fx.trades.load.DeskRules;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;

/**
 * Random trades of one value date, and limits from none to ample.
 *
 * @param sides both sides of each trade
 */
public record RandomBook(DeskRules rules, List<Trade> sides) {
  private static final List<String> CURRENCIES = RandomSteps.CURRENCIES;

  /** Minor units for 110 US cents. */
  private static final Map<String, Long> RATES = Map.of("EUR", 100L, "USD", 110L, "JPY", 164L);

  public static RandomBook of(Random random, int trades) {
    int banks = 2 + random.nextInt(4);
    String[] limits = new String[banks];
    for (int bank = 0; bank < banks; bank++) {
      limits[bank] =
          "B%d: EUR %d, USD %d, JPY %d, all %d"
              .formatted(bank, limit(random), limit(random), limit(random), limit(random));
    }
    boolean hasOutliers = random.nextBoolean();
    List<Trade> book =
        new ArrayList<>(
            IntStream.range(0, trades)
                .mapToObj(number -> trade(random, number, banks, hasOutliers))
                .toList());
    if (random.nextBoolean()) {
      // The worst order: all payments in one direction come first.
      book.sort(Comparator.comparing(Trade::party).thenComparing(Trade::paidCurrency));
    }
    return new RandomBook(
        Samples.rules(limits),
        book.stream().flatMap(one -> List.of(one, Samples.mirrored(one)).stream()).toList());
  }

  private static long limit(Random random) {
    return List.of(0L, 0L, 100_000L, 1_000_000_000L).get(random.nextInt(4));
  }

  private static Trade trade(Random random, int number, int banks, boolean hasOutliers) {
    int party = random.nextInt(banks);
    int other = (party + 1 + random.nextInt(banks - 1)) % banks;
    int base = random.nextInt(3);
    String quote = CURRENCIES.get((base + 1 + random.nextInt(2)) % 3);
    long size = (1 + random.nextInt(1_000)) * (hasOutliers && random.nextInt(20) == 0 ? 100L : 1L);
    return Samples.trade(
        "B%d/%d buys %s %d from B%d for %s %d"
            .formatted(
                party,
                number,
                CURRENCIES.get(base),
                size * RATES.get(CURRENCIES.get(base)),
                other,
                quote,
                size * (RATES.get(quote) - 2 + random.nextInt(5))));
  }
}
