package io.tallystick.program.calendar;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CooldownTest {
  @ParameterizedTest
  @CsvSource({"0, false", "1, false", "2, true", "-14400, true"})
  void itEndsAfterItsLengthOrWhenTheClockIsSetBack(long seconds, boolean isOver) {
    Cooldown cooldown = new Cooldown(Duration.ofSeconds(2));
    assertThat(cooldown.isOver(Instant.EPOCH)).isTrue();
    cooldown.begin(Instant.EPOCH);

    assertThat(cooldown.isOver(Instant.EPOCH.plusSeconds(seconds))).isEqualTo(isOver);
    assertThat(cooldown.tryBegin(Instant.EPOCH.plusSeconds(seconds))).isEqualTo(isOver);
    assertThat(cooldown.tryBegin(Instant.EPOCH.plusSeconds(seconds))).isFalse();
    cooldown.end();
    assertThat(cooldown.isOver(Instant.EPOCH.plusSeconds(seconds))).isTrue();
  }
}
