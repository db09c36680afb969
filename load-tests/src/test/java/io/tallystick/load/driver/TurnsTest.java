package io.tallystick.load.driver;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import org.junit.jupiter.api.Test;

final class TurnsTest {
  @Test
  void aRatioComparesTurnsOfOneRoundAndOmitsWhatWasNotMeasured() {
    Turns turns = new Turns("singles");
    turns.add(rate(100), rate(150));
    turns.add(rate(200), rate(100));
    turns.add(rate(400), rate(800));
    JsonNode figures = turns.json().path("figures");
    assertThat(figures.fieldNames()).toIterable().containsExactly("transfers_per_s");
    assertThat(turns.table().replaceAll(" +", " "))
        .contains("transfers_per_s 200.00 150.00 1.50 0.50 … 2.00");
  }

  private static JsonNode rate(double perSecond) {
    return JsonNodeFactory.instance
        .objectNode()
        .put("transfers_per_s", perSecond)
        .putNull("p99_ms");
  }
}
