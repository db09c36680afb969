package io.tallystick.fx.bilateral.book;

import io.tallystick.fx.trades.book.TradeId;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** When each side of a trade was matched, which decides whether it has met the netting cut-offs. */
public final class ConfirmationTimes {
  private final Map<TradeId, Long> matchedNs = new LinkedHashMap<>();

  /** False if the time is unknown, or if two people have voided the trade's net to net it again. */
  public boolean isAfter(TradeId side, Instant cutOff) {
    return Instant.ofEpochSecond(0, matchedNs.getOrDefault(side, 0L)).isAfter(cutOff);
  }

  void put(TradeId side, long atNs) {
    matchedNs.put(side, atNs);
  }

  void waive(TradeId side) {
    matchedNs.remove(side);
  }

  void retain(Predicate<TradeId> isKept) {
    matchedNs.keySet().removeIf(isKept.negate());
  }

  Stream<String> lines() {
    return matchedNs.entrySet().stream().map(one -> one.getKey() + " " + one.getValue());
  }

  void restore(String line) {
    String[] words = line.split(" ", 2);
    put(TradeId.parse(words[0]), Long.parseLong(words[1]));
  }
}
