package io.tallystick.cli.command.common;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class SecondsTest {
  @ParameterizedTest
  @CsvSource({"0, 0", "604800, 604800", "45s, 45", "15m, 900", "2h, 7200", "7d, 604800"})
  void aUnitMultiplies(String typed, long seconds) {
    assertThat(new Seconds().convert(typed)).isEqualTo(seconds);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "d", "1M", "500ms", "1.5h", "1h30m", "999999999999999999d"})
  void anyOtherFormIsRefusedByName(String typed) {
    assertThatThrownBy(() -> new Seconds().convert(typed))
        .hasMessageStartingWith("\"" + typed + "\" is not a duration");
  }
}
