package io.tallystick.program.console;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Events in each second of a recent period, as lines. */
public final class RateChart implements Block {
  private final Chart chart;

  private record Chart(
      String type, List<Line> lines, String title, String note, List<String> times) {}

  private record Line(String label, List<Optional<Integer>> values) {}

  /**
   * A chart without lines.
   *
   * @param seconds oldest first
   */
  public RateChart(String title, String note, List<Instant> seconds, PageClock clock) {
    List<String> times = seconds.stream().map(clock::local).toList();
    this.chart = new Chart("rates", new ArrayList<>(), title, note, times);
  }

  /**
   * Adds a line.
   *
   * @param counts one for each second; empty if it is unknown
   */
  public RateChart line(String label, List<Optional<Integer>> counts) {
    chart.lines.add(new Line(label, counts));
    return this;
  }

  @Override
  public Record content(Address address) {
    return chart;
  }
}
