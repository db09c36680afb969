package io.tallystick.api.http;

import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.stream.LongStream;

/** The upper bounds of a histogram's buckets. */
public final class Buckets {
  private Buckets() {}

  public static Duration[] ofMicros(long... bounds) {
    return LongStream.of(bounds)
        .mapToObj(micros -> Duration.of(micros, ChronoUnit.MICROS))
        .toArray(Duration[]::new);
  }
}
