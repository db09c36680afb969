package io.tallystick.fx.bilateral.book;

import io.tallystick.fx.bilateral.event.FixingEvent;
import io.tallystick.fx.bilateral.event.FixingName;
import io.tallystick.fx.trades.book.TradeId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The trades of each fixing, and how often each trade is fixed. */
public final class FixedTrades {
  private final Map<FixingName, List<Line>> lines = new HashMap<>();
  private final Map<TradeId, Position> positions = new LinkedHashMap<>();

  /**
   * A trade in a fixing.
   *
   * @param sign 1 if the fixing includes it, -1 if it takes it out again
   */
  public record Line(TradeId trade, int sign) {}

  /**
   * @param count the sum of the trade's signs in the fixings that are not void; never 0
   * @param fixing one of them. They are all of one series
   */
  public record Position(int count, FixingName fixing) {}

  public List<Line> of(FixingName fixing) {
    return Collections.unmodifiableList(lines.getOrDefault(fixing, List.of()));
  }

  public Map<TradeId, Position> positions() {
    return Collections.unmodifiableMap(positions);
  }

  public int count(TradeId trade) {
    Position position = positions.get(trade);
    return position == null ? 0 : position.count;
  }

  void add(FixingEvent.TradesListed event, boolean isVoid) {
    event
        .added()
        .forEach(id -> add(event.fixing(), new Line(new TradeId(event.bank(), id), 1), isVoid));
    event
        .removed()
        .forEach(id -> add(event.fixing(), new Line(new TradeId(event.bank(), id), -1), isVoid));
  }

  private void add(FixingName fixing, Line line, boolean isVoid) {
    lines.computeIfAbsent(fixing, any -> new ArrayList<>()).add(line);
    if (!isVoid) {
      change(line.trade, line.sign, fixing);
    }
  }

  private void change(TradeId trade, int change, FixingName fixing) {
    int count = count(trade) + change;
    positions.compute(trade, (any, was) -> count == 0 ? null : new Position(count, fixing));
  }

  void voidFixing(FixingName fixing) {
    of(fixing).forEach(line -> change(line.trade, -line.sign, fixing));
  }

  /** The trades of a void fixing may be in another series by now. */
  void retire(FixingName fixing) {
    for (Line line : of(fixing)) {
      positions.computeIfPresent(
          line.trade, (trade, was) -> was.fixing.series().equals(fixing.series()) ? null : was);
    }
    lines.remove(fixing);
  }

  /** All trades of a fixing as one event, for snapshots; empty if it has none. */
  Optional<FixingEvent.TradesListed> listed(FixingName fixing) {
    return of(fixing).stream()
        .findFirst()
        .map(
            first ->
                new FixingEvent.TradesListed(
                    fixing, first.trade.bank(), ids(fixing, 1), ids(fixing, -1)));
  }

  private List<String> ids(FixingName fixing, int sign) {
    return of(fixing).stream()
        .filter(line -> line.sign == sign)
        .map(line -> line.trade.id())
        .toList();
  }
}
