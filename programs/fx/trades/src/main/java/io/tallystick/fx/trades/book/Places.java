package io.tallystick.fx.trades.book;

import java.time.LocalDate;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/**
 * The places that banks take in a {@link TradeBook}. While a trade is unmatched, it keeps as many
 * again for its match, which therefore always fits.
 */
final class Places {
  private final Map<LocalDate, Map<String, Integer>> byValueDate = new HashMap<>();

  /** Of one side. Ids and their indexes double its memory. */
  static int of(Trade trade) {
    return trade.references().uti().isEmpty() && trade.venueIds().equals(VenueIds.NONE) ? 1 : 2;
  }

  /**
   * @param sign 1 to take a trade's places, -1 to free them
   */
  void add(Trade trade, int sign) {
    count(trade, sign * of(trade));
  }

  /** Changes the count of a trade's bank and value date. */
  void count(Trade trade, int change) {
    LocalDate valueDate = trade.terms().valueDate();
    Map<String, Integer> byBank = byValueDate.computeIfAbsent(valueDate, any -> new HashMap<>());
    if (byBank.merge(trade.party(), change, Integer::sum) == 0) {
      byBank.remove(trade.party());
      byValueDate.remove(valueDate, Map.of());
    }
  }

  void forget(LocalDate valueDate) {
    byValueDate.remove(valueDate);
  }

  Map<String, Integer> byBank(Set<LocalDate> without) {
    Map<String, Integer> sums = new HashMap<>();
    byValueDate.forEach(
        (valueDate, byBank) -> {
          if (!without.contains(valueDate)) {
            byBank.forEach((bank, places) -> sums.merge(bank, places, Integer::sum));
          }
        });
    return sums;
  }
}
