package io.tallystick.program.console;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** Periods and deadlines on one axis of time, which always includes the present. */
public final class Timeline implements Block {
  private final Chart chart;
  private final PageClock clock;

  private record Chart(
      String type, List<Lane> lanes, String title, String note, String now, List<Legend> key) {}

  private record Lane(
      String label,
      String link,
      @JsonInclude(JsonInclude.Include.NON_EMPTY) List<Span> spans,
      @JsonInclude(JsonInclude.Include.NON_EMPTY) List<Mark> marks) {}

  private record Span(String label, Tone tone, String from, String to) {}

  private record Mark(String label, Tone tone, String at) {}

  public Timeline(String title, String note, PageClock clock) {
    String now = clock.local(clock.now());
    this.chart = new Chart("timeline", new ArrayList<>(), title, note, now, new ArrayList<>());
    this.clock = clock;
  }

  /** Names a colour in the legend, which lists those in use. */
  public Timeline means(Tone tone, String meaning) {
    chart.key.add(new Legend(tone.json(), meaning));
    return this;
  }

  /** Begins a row, to which the following periods and deadlines belong. */
  public Timeline lane(Cell label) {
    chart.lanes.add(new Lane(label.text(), label.link(), new ArrayList<>(), new ArrayList<>()));
    return this;
  }

  public Timeline period(String what, Instant from, Instant to, Tone tone) {
    latest().spans.add(new Span(what, tone, clock.local(from), clock.local(to)));
    return this;
  }

  public Timeline deadline(String what, Instant at, Tone tone) {
    latest().marks.add(new Mark(what, tone, clock.local(at)));
    return this;
  }

  private Lane latest() {
    return chart.lanes.get(chart.lanes.size() - 1);
  }

  @Override
  public Record content(Address address) {
    return chart;
  }
}
