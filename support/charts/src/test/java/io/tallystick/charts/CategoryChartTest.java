package io.tallystick.charts;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.charts.CategoryChart.Form;
import java.util.List;
import org.junit.jupiter.api.Test;

class CategoryChartTest {
  @Test
  void zeroHasNoSign() {
    List<Series> series = List.of(new Series("fees", List.of(-0.4, 2.0)));
    String html = new CategoryChart("Fees", Form.BARS, List.of("A", "B"), series).html();
    assertThat(html).contains(">0</text>").doesNotContain(">-0</text>");
  }
}
