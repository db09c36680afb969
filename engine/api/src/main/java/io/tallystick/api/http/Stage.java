package io.tallystick.api.http;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;

/** The stages of a transfer: the values of the label {@code stage} in their histogram. */
public enum Stage {
  AUTHENTICATION,
  DECODE,
  TO_ACTOR,
  TO_LEADER,
  INGRESS,
  LOG_FSYNC,
  LOG_MAJORITY,
  APPLY,
  RESPONSE,
  SEAL,
  JOURNAL;

  /** The histogram's name in the registry. */
  public static final String METER = "tallystick.transfer.stage";

  /** The stages that a caller waits for, in order. */
  public static final List<Stage> OF_REQUEST = List.copyOf(EnumSet.range(AUTHENTICATION, RESPONSE));

  /** Upper bounds of the histogram's buckets, microseconds. */
  private static final long[] BUCKETS_MICROS = {
    25,
    100,
    250,
    500,
    1_000,
    2_500,
    5_000,
    10_000,
    25_000,
    50_000,
    100_000,
    250_000,
    500_000,
    1_000_000,
    10_000_000
  };

  public String label() {
    return name().toLowerCase(Locale.ROOT);
  }

  /** Registers this stage's series. */
  public Timer timer(MeterRegistry registry) {
    return Timer.builder(METER)
        .description(
            "Time of a request's transfers in each stage. No caller waits for seal and journal")
        .tag("stage", label())
        .serviceLevelObjectives(Buckets.ofMicros(BUCKETS_MICROS))
        .register(registry);
  }
}
