package io.tallystick.baseline;

/**
 * A metric's value in one run, and how it merges with that of another generator.
 *
 * @param histogram name of the latencies of a {@link Rule#PERCENTILE}; otherwise empty
 * @param argument the percentage of a {@link Rule#PERCENTILE}, or the weight of a {@link Rule#MEAN}
 */
record Figure(Metric metric, double value, Rule rule, String histogram, double argument) {
  enum Rule {
    NONE,
    SUM,
    HIGHEST,
    MEAN,
    PERCENTILE
  }

  /** A percentile keeps its value here: only the merged histogram can give the new one. */
  Figure plus(Figure other) {
    return switch (rule) {
      case NONE, PERCENTILE -> this;
      case SUM -> with(value + other.value, argument);
      case HIGHEST -> with(Math.max(value, other.value), argument);
      case MEAN -> {
        double weight = argument + other.argument;
        double sum = value * argument + other.value * other.argument;
        yield with(weight == 0 ? 0 : sum / weight, weight);
      }
    };
  }

  private Figure with(double otherValue, double otherArgument) {
    return new Figure(metric, otherValue, rule, histogram, otherArgument);
  }
}
