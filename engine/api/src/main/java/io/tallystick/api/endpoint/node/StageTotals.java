package io.tallystick.api.endpoint.node;

import io.micrometer.core.instrument.Measurement;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.search.Search;
import io.tallystick.api.encode.ActivityJson.Stages;
import io.tallystick.api.http.Stage;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.OptionalDouble;

/** This node's stage timers, batch sizes and messages since its start. */
record StageTotals(Map<Stage, Total> stages, Total rows, double messages) {
  private static final double MICROS_PER_SECOND = 1e6;

  /**
   * @param sum in seconds for a timer
   */
  record Total(double count, double sum) {
    /** Zero if the node has no such meter. */
    static Total of(Search search) {
      double count = 0;
      double sum = 0;
      for (Meter meter : search.meters()) {
        for (Measurement measured : meter.measure()) {
          switch (measured.getStatistic()) {
            case COUNT -> count += measured.getValue();
            case TOTAL, TOTAL_TIME -> sum += measured.getValue();
            default -> {}
          }
        }
      }
      return new Total(count, sum);
    }

    OptionalDouble meanSince(Total before, double factor) {
      return ratio(factor * (sum - before.sum), count - before.count);
    }
  }

  static StageTotals of(MeterRegistry registry) {
    Map<Stage, Total> stages = new EnumMap<>(Stage.class);
    for (Stage stage : Stage.values()) {
      stages.put(stage, Total.of(registry.find(Stage.METER).tag("stage", stage.label())));
    }
    return new StageTotals(
        stages,
        Total.of(registry.find("tallystick.batch.rows")),
        Total.of(registry.find("tallystick.cluster.messages")).count());
  }

  /**
   * The means of an interval.
   *
   * @param transfers that the cluster settled in it
   */
  Stages since(StageTotals before, long transfers) {
    Map<String, Double> requestMicros = new LinkedHashMap<>();
    if (Stage.OF_REQUEST.stream().anyMatch(stage -> micros(stage, before).isPresent())) {
      Stage.OF_REQUEST.forEach(
          stage -> requestMicros.put(stage.label(), micros(stage, before).orElse(0)));
    }
    return new Stages(
        requestMicros,
        micros(Stage.SEAL, before),
        micros(Stage.JOURNAL, before),
        rows.meanSince(before.rows, 1),
        ratio(messages - before.messages, (double) transfers));
  }

  private OptionalDouble micros(Stage stage, StageTotals before) {
    return stages.get(stage).meanSince(before.stages.get(stage), MICROS_PER_SECOND);
  }

  private static OptionalDouble ratio(double dividend, double divisor) {
    return divisor > 0 ? OptionalDouble.of(dividend / divisor) : OptionalDouble.empty();
  }
}
