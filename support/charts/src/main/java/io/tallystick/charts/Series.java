package io.tallystick.charts;

import java.util.List;

/**
 * Values with a name, one for each label of a chart.
 *
 * @param name shown in the legend
 * @param values in the chart's unit
 */
public record Series(String name, List<Double> values) {
  public Series {
    values = List.copyOf(values);
  }
}
