package io.tallystick.fx.trades.history;

import io.tallystick.fx.trades.book.TradeBook;
import java.time.LocalDate;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;

/**
 * Closed value dates whose trades are no longer in memory, with their position on the ledger. The
 * latest closed ones stay in memory within a limit, since their files and reports are still
 * requested.
 */
public final class PastDays {
  private final int keptMax;

  /** Time of the first trade of each value date, in nanoseconds since 1970. */
  private final Map<LocalDate, Long> firstNs = new HashMap<>();

  private final NavigableMap<LocalDate, Stretch> days = new TreeMap<>();

  /**
   * Starts without any days.
   *
   * @param keptMax most trades of closed value dates in memory, counting each side
   */
  PastDays(int keptMax) {
    this.keptMax = keptMax;
  }

  /**
   * The time range on the ledger with all trades of a value date and their ends.
   *
   * @param fromNs time of the first one, in nanoseconds since 1970
   * @param toNs time by which all had ended
   * @param trades number of trades, counting each side
   */
  public record Stretch(long fromNs, long toNs, int trades) {
    private Stretch with(Stretch later) {
      return new Stretch(
          Math.min(fromNs, later.fromNs), Math.max(toNs, later.toNs), trades + later.trades);
    }
  }

  void captured(LocalDate valueDate, long timestampNs) {
    firstNs.putIfAbsent(valueDate, timestampNs);
  }

  /** Removes trades of closed value dates from the book, oldest date first. */
  void forget(TradeBook book, Set<LocalDate> closed, long nowNs) {
    NavigableMap<LocalDate, Integer> ended = book.ended(closed);
    int kept = ended.values().stream().mapToInt(Integer::intValue).sum();
    for (Map.Entry<LocalDate, Integer> day : ended.entrySet()) {
      LocalDate valueDate = day.getKey();
      // References take as much memory as trades.
      if (kept + book.amendments().references().size() > keptMax || days.containsKey(valueDate)) {
        book.forget(valueDate);
        kept -= day.getValue();
        restore(valueDate, new Stretch(firstNs.get(valueDate), nowNs, day.getValue()));
      }
    }
  }

  /** The days, earliest first. */
  public NavigableMap<LocalDate, Stretch> all() {
    return Collections.unmodifiableNavigableMap(days);
  }

  Map<LocalDate, Long> firstNs() {
    return Collections.unmodifiableMap(firstNs);
  }

  void restore(LocalDate valueDate, Stretch stretch) {
    days.merge(valueDate, stretch, Stretch::with);
  }
}
