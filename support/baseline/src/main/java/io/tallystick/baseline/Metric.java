package io.tallystick.baseline;

/**
 * A figure of a run.
 *
 * @param name ends with its unit, such as {@code p99_ms}
 * @param lowerIsBetter true for times, false for rates
 * @param judged whether a run can fail because of it; a rate set by the load says nothing about the
 *     server
 * @param resolution smallest measurable difference, in the figure's unit
 */
public record Metric(String name, boolean lowerIsBetter, boolean judged, double resolution) {
  public static Metric time(String name, double resolution) {
    return new Metric(name, true, true, resolution);
  }

  /**
   * @param judged false if the load sets the rate
   */
  public static Metric rate(String name, boolean judged) {
    return new Metric(name, false, judged, 0);
  }
}
