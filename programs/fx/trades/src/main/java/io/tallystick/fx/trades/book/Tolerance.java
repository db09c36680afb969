package io.tallystick.fx.trades.book;

import io.tallystick.base.Checks;
import java.util.List;

/**
 * How far each amount of a trade may differ from its match's. {@link MatchedTrade} decides which
 * amounts settle.
 *
 * @param minorUnits of the amount's own currency
 */
public record Tolerance(int minorUnits) {
  /** A tolerance is for rounding; a larger difference is a dispute. */
  public static final int MINOR_UNITS_MAX = 1_000;

  /** Amounts have to be equal. */
  public static final Tolerance NONE = new Tolerance(0);

  public Tolerance {
    Checks.inRange(minorUnits, 0, MINOR_UNITS_MAX, "tolerance");
  }

  /** The fields that keep two trades from matching. */
  List<Difference> exceededBy(Trade ours, Trade theirs) {
    return Difference.between(ours, theirs).stream()
        .filter(one -> !one.isOfAmount() || one.minorUnits() > minorUnits)
        .toList();
  }

  /** A difference for a refusal, with the remedy if it is one of amounts. */
  String explain(Difference difference) {
    return difference.isOfAmount()
        ? "%s; the table matching has a tolerance of %d minor units: amend one side, or raise it"
            .formatted(difference, minorUnits)
        : difference.toString();
  }
}
