package io.tallystick.fx.trade;

import java.time.LocalDate;
import java.util.List;

/**
 * Both sides of a matched trade.
 *
 * @param first the side that was captured first
 */
public record MatchedTrade(Trade first, Trade second) {
  /** Both sides, in order of capture. */
  public List<Trade> sides() {
    return List.of(first, second);
  }

  /** The value date. */
  public LocalDate valueDate() {
    return first.terms().valueDate();
  }
}
