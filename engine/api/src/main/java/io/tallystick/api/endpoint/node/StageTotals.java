package io.tallystick.api.endpoint.node;

import io.micrometer.core.instrument.Measurement;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.search.Search;
import io.tallystick.api.encode.ActivityJson.Stages;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;

/** This node's stage timers, batch sizes and messages since its start. */
record StageTotals(Map<String, Total> stages, Total rows, double messages) {
  /** The stages that a caller waits for, in the order of a request. */
  private static final List<String> OF_REQUEST =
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

  private static final String SEAL = "seal";
  private static final String JOURNAL = "journal";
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
    Map<String, Total> stages = new HashMap<>();
    for (List<String> names : List.of(OF_REQUEST, List.of(SEAL, JOURNAL))) {
      for (String name : names) {
        stages.put(name, Total.of(registry.find("tallystick.transfer.stage").tag("stage", name)));
      }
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
    if (OF_REQUEST.stream().anyMatch(stage -> micros(stage, before).isPresent())) {
      OF_REQUEST.forEach(stage -> requestMicros.put(stage, micros(stage, before).orElse(0)));
    }
    return new Stages(
        requestMicros,
        micros(SEAL, before),
        micros(JOURNAL, before),
        rows.meanSince(before.rows, 1),
        ratio(messages - before.messages, (double) transfers));
  }

  private OptionalDouble micros(String stage, StageTotals before) {
    return stages.get(stage).meanSince(before.stages.get(stage), MICROS_PER_SECOND);
  }

  private static OptionalDouble ratio(double dividend, double divisor) {
    return divisor > 0 ? OptionalDouble.of(dividend / divisor) : OptionalDouble.empty();
  }
}
