package io.tallystick.baseline;

import java.util.List;

/**
 * A figure of repeated runs.
 *
 * @param lowest of all runs
 * @param median of all runs
 * @param highest of all runs
 */
record Spread(double lowest, double median, double highest) {
  private static final double PERCENT = 100;

  static Spread of(List<Double> values) {
    List<Double> sorted = values.stream().sorted().toList();
    int middle = sorted.size() / 2;
    double median =
        sorted.size() % 2 == 1
            ? sorted.get(middle)
            : (sorted.get(middle - 1) + sorted.get(middle)) / 2;
    return new Spread(sorted.get(0), median, sorted.get(sorted.size() - 1));
  }

  private boolean holds(double value) {
    return value >= lowest && value <= highest;
  }

  /** How much worse this is than a baseline, in percent of the baseline; negative if better. */
  double worseThan(Spread baseline, Metric metric) {
    double more = (median - baseline.median) * (metric.lowerIsBetter() ? 1 : -1);
    return baseline.median == 0 ? (more > 0 ? PERCENT : 0) : more / baseline.median * PERCENT;
  }

  /**
   * Whether it is worse by more than the given percentage, and by more than runs usually differ.
   */
  boolean isWorse(Spread baseline, Metric metric, double percent) {
    return metric.judged()
        && worseThan(baseline, metric) > percent
        && !baseline.holds(median)
        && !holds(baseline.median);
  }
}
