package io.tallystick.e2e.stages;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import java.util.List;
import java.util.Map;

/**
 * The mean times of some requests.
 *
 * @param stageMs of each of {@link #STAGES}
 * @param serverMs of {@code tallystick_http_requests_seconds}
 * @param callerMs as the caller measured it
 */
record Means(Map<String, Double> stageMs, double serverMs, double callerMs) {
  static final List<String> STAGES =
      List.of(
          "authentication",
          "decode",
          "to_actor",
          "to_leader",
          "ingress",
          "log_fsync",
          "log_majority",
          "apply",
          "response");

  private double totalMs() {
    return stageMs.values().stream().mapToDouble(Double::doubleValue).sum();
  }

  void assertStagesAddUpToTheServersTime() {
    assertThat(totalMs()).as("%s", this).isCloseTo(serverMs, withinPercentage(10));
  }

  /** Holds only if a delay dwarfs the caller's own work, which no node can see. */
  void assertStagesAddUpToTheCallersTime() {
    assertThat(totalMs()).as("%s", this).isCloseTo(callerMs, withinPercentage(10));
  }

  /**
   * @param leastMs the stages in which a delay must show, each with its lowest mean
   * @param noiseMs how much longer than {@code usual} any other stage may take
   */
  void assertDelayShowsOnlyIn(Map<String, Double> leastMs, Means usual, double noiseMs) {
    for (String stage : STAGES) {
      var mean = assertThat(stageMs.get(stage)).as("%s of %s, usually %s", stage, this, usual);
      if (leastMs.containsKey(stage)) {
        mean.isGreaterThan(leastMs.get(stage));
      } else {
        mean.isLessThan(usual.stageMs.get(stage) + noiseMs);
      }
    }
  }
}
