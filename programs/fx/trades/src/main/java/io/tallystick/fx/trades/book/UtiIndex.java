package io.tallystick.fx.trades.book;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Trades by bank and UTI. Several trades of a bank may share a UTI: the legs of a swap do, earlier
 * releases accepted duplicates, and a cancelled trade releases its UTI. Not thread-safe.
 */
final class UtiIndex {
  /** By UTI alone, so that both sides of a deal share one entry. */
  private final Map<String, List<TradeId>> trades = new HashMap<>();

  void add(Trade trade) {
    if (!trade.references().uti().isEmpty()) {
      trades.computeIfAbsent(trade.references().uti(), uti -> new ArrayList<>(2)).add(trade.id());
    }
  }

  void remove(Trade trade) {
    trades.computeIfPresent(
        trade.references().uti(),
        (uti, ids) -> {
          ids.remove(trade.id());
          return ids.isEmpty() ? null : ids;
        });
  }

  /** Trades of the same bank with the same UTI, in order of capture. */
  List<TradeId> like(Trade trade) {
    return trades.getOrDefault(trade.references().uti(), List.of()).stream()
        .filter(id -> id.bank().equals(trade.party()))
        .toList();
  }
}
