package io.tallystick.program.console;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Events in each second of a recent period, as lines. */
public final class RateChart implements Block {
  private final ObjectNode json = JsonNodeFactory.instance.objectNode().put("type", "rates");
  private final ArrayNode lines = json.putArray("lines");

  /**
   * A chart without lines.
   *
   * @param seconds oldest first
   */
  public RateChart(String title, String note, List<Instant> seconds, PageClock clock) {
    ArrayNode times = json.put("title", title).put("note", note).putArray("times");
    seconds.forEach(second -> times.add(clock.local(second)));
  }

  /**
   * Adds a line.
   *
   * @param counts one for each second; empty if it is unknown
   */
  public RateChart line(String label, List<Optional<Integer>> counts) {
    ArrayNode values = lines.addObject().put("label", label).putArray("values");
    counts.forEach(count -> values.add(count.orElse(null)));
    return this;
  }

  @Override
  public ObjectNode toJson(Address address) {
    return json;
  }
}
