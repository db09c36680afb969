package io.tallystick.load.common;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.OptionalDouble;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class CapacitySearchTest {
  @ParameterizedTest
  @ValueSource(doubles = {1.2, 3, 999, 1_000, 1_001, 40_000, 350_000})
  void theCapacityIsFoundFromBelowAndFromAbove(double capacity) {
    CapacitySearch steps = CapacitySearch.narrowing(1_000, 1);
    List<Double> tried = search(steps, capacity);
    assertThat(steps.held()).isLessThanOrEqualTo(capacity);
    assertThat(steps.held() * CapacitySearch.CLOSE).isGreaterThanOrEqualTo(capacity);
    assertThat(tried).hasSizeLessThan(CapacitySearch.STEPS_MAX);
    double last = tried.remove(tried.size() - 1);
    assertThat(tried).doesNotHaveDuplicates().as("the lowest that broke, again").contains(last);
  }

  @Test
  void aRateThatBrokeWhileTheServerWasColdIsNoBoundForGood() {
    CapacitySearch steps = CapacitySearch.narrowing(1_000, 1);
    assertThat(steps.next()).hasValue(1_000);
    steps.tried(false);
    search(steps, 5_000);
    assertThat(steps.held()).isBetween(4_750.0, 5_000.0);
  }

  @Test
  void aSearchInWhichNothingHoldsEndsAtTheLeastRate() {
    CapacitySearch steps = CapacitySearch.narrowing(1_000, 10);
    assertThat(search(steps, 0)).startsWith(1_000.0).endsWith(10.0);
    assertThat(steps.held()).isZero();
  }

  @Test
  void aSearchWithoutAnEndEnds() {
    assertThat(search(CapacitySearch.narrowing(1, 1), Double.MAX_VALUE))
        .hasSize(CapacitySearch.STEPS_MAX);
  }

  @Test
  void levelsEndAtTheFirstThatFails() {
    CapacitySearch levels = CapacitySearch.byLevels(4_000, 4);
    assertThat(search(levels, 2_500)).containsExactly(1_000.0, 2_000.0, 3_000.0);
    assertThat(levels.broken()).hasValue(3_000);
    assertThat(levels.outcome("requests"))
        .isEqualTo(
            "Capacity: 3,000 requests a second exceeded the limit;"
                + " the highest rate within it is 2,000 requests a second.");
  }

  @Test
  void levelsMayAllHoldOrAllFail() {
    CapacitySearch all = CapacitySearch.byLevels(200, 2);
    assertThat(search(all, 200)).isEqualTo(CapacitySearch.levels(200, 2));
    assertThat(all.outcome("requests")).endsWith("the highest is 200 requests a second.");
    CapacitySearch none = CapacitySearch.byLevels(200, 2);
    assertThat(search(none, 0)).containsExactly(100.0);
    assertThat(none.outcome("requests")).endsWith("no rate stayed within it.");
  }

  private static List<Double> search(CapacitySearch steps, double capacity) {
    List<Double> tried = new ArrayList<>();
    for (OptionalDouble rate = steps.next(); rate.isPresent(); rate = steps.next()) {
      tried.add(rate.getAsDouble());
      steps.tried(rate.getAsDouble() <= capacity);
    }
    return tried;
  }
}
