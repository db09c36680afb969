package io.tallystick.api.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StageSamplerTest {
  private static final long SECOND = 1_000_000_000;

  @ParameterizedTest(name = "{0} a second: {1} recorded")
  @CsvSource({
    "1 1 1,             1 1 1",
    "2000 2000,         2000 2000",
    "2600 2600 26000,   2600 200 2000",
    "26000 130 130,     26000 10 130",
    "26000 0 130,       26000 0 130",
  })
  void onlyAfterABusySecondRequestsAreSampled(String rates, String recorded) {
    long secondNanos = Long.MAX_VALUE - SECOND;
    StageSampler sampler = new StageSampler(secondNanos);
    List<String> taken = new ArrayList<>();
    for (int rate : Stream.of(rates.split(" ")).mapToInt(Integer::parseInt).toArray()) {
      int count = 0;
      for (int request = 0; request < rate; request++) {
        count += sampler.takes(secondNanos + request * SECOND / rate) ? 1 : 0;
      }
      taken.add(Integer.toString(count));
      secondNanos += SECOND;
    }
    assertThat(String.join(" ", taken)).isEqualTo(recorded);
  }
}
