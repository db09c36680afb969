package io.tallystick.program.console;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** A chart of horizontal bars. Each stands beside its exact value. */
public final class Bars implements Block {
  private final Chart chart;

  private record Chart(
      String type, String title, String note, String empty, List<Bar> bars, List<Legend> key) {}

  private record Bar(long length, Tone tone, Optional<Long> limit, Cell label, Cell value) {}

  /**
   * A chart without bars.
   *
   * @param empty shown if it gets none
   */
  public Bars(String title, String note, String empty) {
    this.chart = new Chart("bars", title, note, empty, new ArrayList<>(), new ArrayList<>());
  }

  /**
   * Adds a bar.
   *
   * @param length in any unit that all bars share; negative bars point to the left
   */
  public Bars bar(Cell label, Cell value, long length, Tone tone) {
    chart.bars.add(new Bar(length, tone, Optional.empty(), label, value));
    return this;
  }

  /** Adds a bar whose value is its length. */
  public Bars count(Cell label, long count, Tone tone) {
    return bar(label, Cell.count(count), count, tone);
  }

  /** Adds a bar that is full at a limit above 0. */
  public Bars share(Cell label, Cell value, long used, long limit, Tone tone) {
    chart.bars.add(new Bar(used, tone, Optional.of(limit).filter(full -> full > 0), label, value));
    return this;
  }

  /** Names a colour in the legend, which lists those in use. */
  public Bars means(Tone tone, String meaning) {
    chart.key.add(new Legend(tone == Tone.PLAIN ? "first" : tone.json(), meaning));
    return this;
  }

  /** Names the colour of plain bars that point to the left. */
  public Bars negativeMeans(String meaning) {
    chart.key.add(new Legend("second", meaning));
    return this;
  }

  @Override
  public Record content(Address address) {
    return chart;
  }
}
