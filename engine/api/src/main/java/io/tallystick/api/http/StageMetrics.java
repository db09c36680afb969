package io.tallystick.api.http;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import io.tallystick.settlement.ClockReading;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;

/** Records the stages of the requests that this node received. */
public final class StageMetrics {

  private final List<Timer> timers;
  private final ClockReading.Converter clocks;
  private final StageSampler sampler = new StageSampler(System.nanoTime());

  private StageMetrics(List<Timer> timers, ClockReading.Converter clocks) {
    this.timers = timers;
    this.clocks = clocks;
  }

  /**
   * @param clocks converts the leader's clock
   */
  public static StageMetrics of(MeterRegistry registry, ClockReading.Converter clocks) {
    return new StageMetrics(
        Stage.OF_REQUEST.stream().map(stage -> stage.timer(registry)).toList(), clocks);
  }

  /** For a gateway, which does not learn the stages. */
  public static StageMetrics none() {
    return new StageMetrics(List.of(), reading -> OptionalLong.empty());
  }

  void record(RequestTimes times, long endNanos) {
    if (!timers.isEmpty() && times.isSettled() && sampler.takes(endNanos)) {
      times.stages(endNanos, clocks).ifPresent(this::record);
    }
  }

  private void record(long[] nanos) {
    for (int stage = 0; stage < nanos.length; stage++) {
      timers.get(stage).record(nanos[stage], TimeUnit.NANOSECONDS);
    }
  }
}
