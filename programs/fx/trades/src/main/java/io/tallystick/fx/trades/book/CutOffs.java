package io.tallystick.fx.trades.book;

import io.tallystick.fx.trades.calendar.CutOff;
import java.util.Map;

/**
 * Cut-offs on the value date.
 *
 * @param byCurrency cut-off for capture; currencies without one are missing
 * @param matching cut-off for matching, for all currencies
 */
public record CutOffs(Map<String, CutOff> byCurrency, CutOff matching) {
  public CutOffs {
    byCurrency = Map.copyOf(byCurrency);
  }
}
