package io.tallystick.load.common;

import io.tallystick.base.Checks;
import java.util.List;
import java.util.Locale;
import java.util.OptionalDouble;
import java.util.stream.IntStream;

/**
 * Finds the highest rate that stays within a bound. The caller runs the rate of {@link #next()} and
 * reports the result to {@link #tried}, until there is no next rate. Not thread-safe.
 */
public final class CapacitySearch {
  /** Steps of a few seconds cannot distinguish rates closer than this. */
  public static final double CLOSE = 1.05;

  /** Maximum number of steps of a narrowing search. */
  public static final int STEPS_MAX = 24;

  private static final double GROWTH = 1.5;
  private static final double SHRINKAGE = 4;
  private static final double NONE = Double.POSITIVE_INFINITY;

  /** Selects the next rate from the results so far. */
  private interface Plan {
    OptionalDouble next(CapacitySearch search);
  }

  private final Plan plan;
  private double held;
  private double broken = NONE;
  private boolean brokenTwice;
  private int steps;

  private CapacitySearch(Plan plan) {
    this.plan = plan;
  }

  /**
   * Tries 50 % more while the bound holds, then rates between the highest that held and the lowest
   * that failed, until they are close. The failed rate is then repeated once, since a cold server
   * or another program may have caused the failure.
   *
   * @param least lowest rate to try
   */
  public static CapacitySearch narrowing(double first, double least) {
    Checks.that(least > 0 && first >= least, "the first rate is no less than the least");
    return new CapacitySearch(
        search -> search.steps == 0 ? OptionalDouble.of(first) : search.narrowed(least));
  }

  /** Tries the {@link #levels} until one fails. For a tool that must know its rates in advance. */
  public static CapacitySearch byLevels(double highest, int count) {
    List<Double> rates = levels(highest, count);
    return new CapacitySearch(
        search ->
            search.broken == NONE && search.steps < count
                ? OptionalDouble.of(rates.get(search.steps))
                : OptionalDouble.empty());
  }

  /** Rates that rise in equal steps to the highest. */
  public static List<Double> levels(double highest, int count) {
    Checks.that(highest > 0 && count > 0, "a search has a level above 0");
    return IntStream.rangeClosed(1, count).mapToObj(level -> highest * level / count).toList();
  }

  /** The rate to try, or empty at the end. */
  public OptionalDouble next() {
    return plan.next(this);
  }

  private OptionalDouble narrowed(double least) {
    boolean near = broken / held <= CLOSE;
    if ((near && brokenTwice) || broken <= least || steps == STEPS_MAX) {
      return OptionalDouble.empty();
    }
    if (broken == NONE) {
      return OptionalDouble.of(held * GROWTH);
    }
    if (held == 0) {
      return OptionalDouble.of(Math.max(least, broken / SHRINKAGE));
    }
    return OptionalDouble.of(near ? broken : Math.sqrt(held * broken));
  }

  /**
   * Records the result of the rate that {@link #next()} returned.
   *
   * @param within whether the bound was held
   */
  public void tried(boolean within) {
    double rate = next().orElseThrow();
    steps++;
    if (within) {
      held = rate;
      broken = rate == broken ? NONE : broken;
    } else {
      brokenTwice = rate == broken;
      broken = rate;
    }
  }

  /** The highest rate that held the bound; 0 if none did. */
  public double held() {
    return held;
  }

  /** The lowest rate that failed and did not hold when repeated; empty if there is none. */
  public OptionalDouble broken() {
    return broken == NONE ? OptionalDouble.empty() : OptionalDouble.of(broken);
  }

  /**
   * The result as a sentence.
   *
   * @param unit what the rates count, such as {@code requests}
   */
  public String outcome(String unit) {
    if (broken == NONE) {
      return "Capacity: every rate stayed within the limit; the highest is "
          + rate(held, unit)
          + ".";
    }
    String highest =
        held == 0
            ? "no rate stayed within it"
            : "the highest rate within it is " + rate(held, unit);
    return "Capacity: " + rate(broken, unit) + " exceeded the limit; " + highest + ".";
  }

  private static String rate(double perSecond, String unit) {
    return String.format(Locale.ROOT, "%,.0f %s a second", perSecond, unit);
  }
}
