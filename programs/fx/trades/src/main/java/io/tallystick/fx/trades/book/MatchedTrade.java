package io.tallystick.fx.trades.book;

import java.time.LocalDate;
import java.util.List;

/**
 * Both sides of a matched trade, with the amounts that settle. Where the banks' amounts differ
 * within the {@link Tolerance}, each bank pays the amount that it stated itself. That depends
 * neither on the tables nor on the order of capture, and no bank pays more than it confirmed.
 *
 * @param first the side that was captured first
 */
public record MatchedTrade(Trade first, Trade second) {
  public MatchedTrade {
    first = first.receiving(second.paidAmount());
    second = second.receiving(first.paidAmount());
  }

  /** Both sides, in order of capture. */
  public List<Trade> sides() {
    return List.of(first, second);
  }

  /** The value date. */
  public LocalDate valueDate() {
    return first.terms().valueDate();
  }
}
