package io.tallystick.fx.bilateral.book;

import io.tallystick.fx.bilateral.event.FixingEvent;
import io.tallystick.fx.bilateral.event.FixingName;
import io.tallystick.fx.trades.book.TradeId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The trades of each fixing, and how often each leg of a trade is fixed. */
public final class FixedTrades {
  private final Map<FixingName, List<Line>> lines = new HashMap<>();
  private final Map<TradeId, List<Line>> byTrade = new LinkedHashMap<>();
  private final Set<FixingName> voided = new HashSet<>();

  /**
   * A trade in a fixing.
   *
   * @param sign 1 if the fixing includes it, -1 if it takes it out again
   * @param currency the only leg that is meant; empty for both
   */
  public record Line(FixingName fixing, TradeId trade, int sign, String currency) {
    public boolean covers(String leg) {
      return currency.isEmpty() || currency.equals(leg);
    }
  }

  public List<Line> of(FixingName fixing) {
    return Collections.unmodifiableList(lines.getOrDefault(fixing, List.of()));
  }

  /** The trades that any fixing lists. */
  public Set<TradeId> all() {
    return Collections.unmodifiableSet(byTrade.keySet());
  }

  /** A trade's lines, oldest first, also those of void fixings. */
  public Stream<Line> history(TradeId trade) {
    return byTrade.getOrDefault(trade, List.of()).stream();
  }

  private Stream<Line> live(TradeId trade) {
    return history(trade).filter(line -> !voided.contains(line.fixing));
  }

  /** The fixings that list a trade and are not void. They are all of one series. */
  public List<FixingName> fixingsOf(TradeId trade) {
    return live(trade).map(Line::fixing).distinct().toList();
  }

  /** The sum of a leg's signs in the fixings that are not void. */
  public int count(TradeId trade, String currency) {
    return live(trade).filter(line -> line.covers(currency)).mapToInt(Line::sign).sum();
  }

  void add(FixingEvent.TradesListed event, boolean isVoid) {
    event.added().forEach(id -> add(event, id, 1));
    event.removed().forEach(id -> add(event, id, -1));
    if (isVoid) {
      voidFixing(event.fixing());
    }
  }

  private void add(FixingEvent.TradesListed event, String id, int sign) {
    Line line = new Line(event.fixing(), new TradeId(event.bank(), id), sign, event.currency());
    lines.computeIfAbsent(line.fixing, any -> new ArrayList<>()).add(line);
    byTrade.computeIfAbsent(line.trade, any -> new ArrayList<>(1)).add(line);
  }

  void voidFixing(FixingName fixing) {
    voided.add(fixing);
  }

  void retire(FixingName fixing) {
    for (Line line : of(fixing)) {
      byTrade.get(line.trade).remove(line);
      byTrade.remove(line.trade, List.of());
    }
    lines.remove(fixing);
    voided.remove(fixing);
  }

  /** All trades of a fixing as events, for snapshots. */
  Stream<FixingEvent.TradesListed> listed(FixingName fixing) {
    return of(fixing).stream()
        .collect(Collectors.groupingBy(Line::currency, TreeMap::new, Collectors.toList()))
        .values()
        .stream()
        .map(
            some ->
                new FixingEvent.TradesListed(
                    fixing,
                    some.get(0).trade.bank(),
                    ids(some, 1),
                    ids(some, -1),
                    some.get(0).currency));
  }

  private static List<String> ids(List<Line> some, int sign) {
    return some.stream().filter(line -> line.sign == sign).map(line -> line.trade.id()).toList();
  }
}
