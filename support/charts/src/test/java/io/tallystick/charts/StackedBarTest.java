package io.tallystick.charts;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

final class StackedBarTest {
  private static String svg(double first, double second) {
    return new StackedBar(
            "t",
            "ms",
            List.of(new StackedBar.Part("<a>", first, ""), new StackedBar.Part("b", second, "")))
        .svg();
  }

  @Test
  void eachPartBeginsWhereThePreviousEnds() {
    assertThat(svg(1, 3))
        .contains("x=\"0.0\" width=\"190.0\"", "x=\"190.0\" width=\"570.0\"", "75.0 %", "3.000 ms")
        .doesNotContain("<a>");
  }

  @Test
  void aTotalOfZeroHasNoShares() {
    assertThat(svg(0, 0)).contains("0.0 %").doesNotContain("NaN");
  }
}
