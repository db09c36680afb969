package io.tallystick.fx.trades.book;

import io.tallystick.base.TallystickException;
import io.tallystick.fx.trades.error.TradeError;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/**
 * Applies the limit on open trades to those of one request. A bank may add a trade while it has
 * fewer {@link Places} than are still free, so no bank can take more than half of them.
 */
public final class TradeRoom {
  /**
   * For each 256 MiB of heap. A place takes 1,300 bytes in {@code fx serve}; docs/operate/sizing.md
   * has the calculation.
   */
  private static final int PLACES_OF_STEP = 125_000;

  /** 5 % less than 256 MiB, since some collectors report a heap without one of its spaces. */
  private static final long STEP_BYTES = 243L << 20;

  private final int placesMax;
  private final Map<String, Integer> taken;
  private final Function<Trade, List<CapturedTrade>> candidates;

  /** Unmatched trades whose kept places are given away. */
  private final Set<CapturedTrade> promised = new HashSet<>();

  private int free;

  /** Empty, or the one bank that may take all free places. */
  private String unshared = "";

  TradeRoom(
      int placesMax, Map<String, Integer> taken, Function<Trade, List<CapturedTrade>> candidates) {
    this.placesMax = placesMax;
    this.taken = taken;
    this.candidates = candidates;
    this.free = placesMax - taken.values().stream().mapToInt(Integer::intValue).sum();
  }

  /** Lets the bank whose own desk this is use every place that its counterparties leave. */
  public TradeRoom withoutShareOf(String ownBank) {
    unshared = ownBank;
    return this;
  }

  /** The limit of a process with this heap. */
  public static int placesMax(long heapBytes) {
    return (int) Math.min(Integer.MAX_VALUE, Math.max(1, heapBytes / STEP_BYTES) * PLACES_OF_STEP);
  }

  /**
   * Takes places of the bank's share, or those kept for a match. Returns false if it has neither.
   */
  public boolean tryTake(Trade trade) {
    if ((trade.party().equals(unshared) ? 0 : taken.getOrDefault(trade.party(), 0)) < free) {
      int withMatch = 2 * Places.of(trade);
      taken.merge(trade.party(), withMatch, Integer::sum);
      free -= withMatch;
      return true;
    }
    List<CapturedTrade> open =
        candidates.apply(trade).stream().filter(one -> !promised.contains(one)).toList();
    return MatchChoice.among(trade, open).map(promised::add).orElse(false);
  }

  /** Of a trade for which {@link #tryTake} has failed. It tells nothing of other banks' trades. */
  public TallystickException refusal(Trade trade) {
    return TradeError.OPEN_TRADES_LIMIT.error(
        "%s has used its share of the desk's limit of %d places for open trades: send this trade again after a value date of its trades has closed, or ask the operator to raise the desk's heap"
            .formatted(trade.party(), placesMax));
  }
}
