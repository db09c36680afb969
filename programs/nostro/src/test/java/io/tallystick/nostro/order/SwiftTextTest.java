package io.tallystick.nostro.order;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class SwiftTextTest {
  @ParameterizedTest
  @CsvSource({
    "window/2026/12/25/B, window/2026/12/25/B",
    "out_3@x, out.3.x",
    "/a//b/, .a/.b.",
    "Überweisung & Co, Uberweisung . Co",
    "支付😀1, ...1",
    "' ', NOTPROVIDED",
  })
  void mapsAReferenceToTheCharactersThatBanksTake(String typed, String sent) {
    assertThat(SwiftText.reference(typed)).isEqualTo(sent);
  }
}
