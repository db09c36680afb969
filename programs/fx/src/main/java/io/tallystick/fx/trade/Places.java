package io.tallystick.fx.trade;

import java.time.LocalDate;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/**
 * The places that banks take in a {@link TradeBook}. Each side of a trade takes one. While it is
 * unmatched it also keeps one for its match, which therefore always fits.
 */
final class Places {
  private final Map<LocalDate, Map<String, Integer>> byValueDate = new HashMap<>();

  void add(Trade trade, int places) {
    LocalDate valueDate = trade.terms().valueDate();
    Map<String, Integer> byBank = byValueDate.computeIfAbsent(valueDate, any -> new HashMap<>());
    if (byBank.merge(trade.party(), places, Integer::sum) == 0) {
      byBank.remove(trade.party());
      byValueDate.remove(valueDate, Map.of());
    }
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
