package io.tallystick.program.file;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class IsoTextTest {
  @ParameterizedTest
  @CsvSource({
    "Česká spořitelna, Česká spořitelna",
    "a\u0000\u001bb,   ab",
    "a\ufffe\uffffb,   ab",
    "a\ud800b,         ab",
    "A & B <C>,        A & B <C>"
  })
  void charactersThatXmlForbidsAreRemoved(String text, String field) {
    assertThat(IsoText.of(text, IsoText.NAME_MAX)).isEqualTo(field);
  }

  @Test
  void aLongNameIsCutByCharactersNotByHalvesOfThem() {
    assertThat(IsoText.of("💶".repeat(300), IsoText.NAME_MAX)).isEqualTo("💶".repeat(140));
    assertThat(IsoText.of("\u0001ab", 2)).isEqualTo("ab");
  }
}
