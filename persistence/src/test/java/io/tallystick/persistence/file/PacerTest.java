package io.tallystick.persistence.file;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PacerTest {
  private long nowNanos;
  private long restedNanos;

  private void park(long nanos) {
    nowNanos += nanos;
    restedNanos += nanos;
  }

  @ParameterizedTest(name = "{0} %, {2} slices of {3} µs, in a hurry: {1}")
  @CsvSource(
      textBlock =
          """
          # duty, hurry, slices, µs a slice, ms of rest
           25, false,  20,   2000, 120
           25, false, 400,    100, 120
           25, false,   9,    100,   0
           25, false,   1, 100000,  50
           25, true,   20,   2000,   0
          100, false,  20,   2000,   0
          """)
  void workTakesItsShareOfTheTimeHoweverSmallTheSlices(
      int dutyPercent, boolean hurry, int slices, long sliceMicros, long restMs) {
    Pacer pacer = new Pacer(dutyPercent, () -> hurry, () -> nowNanos, this::park);
    for (int i = 0; i < slices; i++) {
      nowNanos += TimeUnit.MICROSECONDS.toNanos(sliceMicros);
      pacer.rest();
    }
    assertThat(restedNanos).isEqualTo(TimeUnit.MILLISECONDS.toNanos(restMs));
  }
}
