package io.tallystick.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ConsoleSettingsTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          Production      | auto   | red
          eu_prod2        | auto   | red
          Live EU         | auto   | red
          Non-prod test   | auto   | blue
          preprod         | auto   | blue
          Production copy | auto   | blue
          Delivery        | auto   | blue
          Production      | purple | purple
          Wirkbetrieb     | red    | red
          """)
  void theBandIsRedForProductionUnlessAColourIsSet(String title, String set, String shown) {
    assertThat(colour(title, set)).isEqualTo(shown);
  }

  @Test
  void anUnknownColourIsRefusedWithTheChoices() {
    assertThatThrownBy(() -> colour("Test", "pink"))
        .hasMessageContainingAll("console.colour", "purple or grey");
  }

  private static String colour(String title, String colour) {
    return NodeConfiguration.of(
            Optional.empty(), Map.of("console.title", title, "console.colour", colour))
        .settings()
        .console()
        .colour();
  }
}
