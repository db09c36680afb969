package io.tallystick.campaign.network;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NetworkCasesTest {
  @ParameterizedTest
  @CsvSource({"link-leader, 1", "clock-cold+8h, 1", "clock-leader*, 6", "clock-*, 36", "clock, 0"})
  void aNameSelectsSeveralCasesOnlyWithAStar(String name, int count) {
    assertThat(NetworkCases.select(name, 0)).hasSize(count);
  }

  @Test
  void everySeedDrawsEachOffsetOnceAndSomeSeedDrawsEachCase() {
    Set<String> drawn = new HashSet<>(names("network", 0));
    for (long seed = 0; seed < 100; seed++) {
      List<String> names = names("machines", seed);
      assertThat(names)
          .filteredOn(name -> name.startsWith("clock-"))
          .map(name -> name.replaceFirst(".*(?=[+-])", ""))
          .containsExactlyInAnyOrder("+15s", "-15s", "+8h", "-8h", "+1y", "-1y");
      drawn.addAll(names);
    }
    assertThat(drawn).containsExactlyInAnyOrderElementsOf(names("*", 0));
  }

  private static List<String> names(String selection, long seed) {
    return NetworkCases.select(selection, seed).stream().map(NetworkCase::name).toList();
  }
}
