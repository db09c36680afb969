package io.tallystick.base;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TerminalTextTest {
  @ParameterizedTest
  @CsvSource({
    "Česká spořitelna,          Česká spořitelna",
    "'a b''c\"d',               'a b''c\"d'",
    "💶 1,                      💶 1",
    "'',                        ''",
    "a\u001b[2Jb,               a?[2Jb",
    "a\u009b2Jb,                a?2Jb",
    "'a\nfx: all settled',      a?fx: all settled",
    "a\r\tb,                    a??b",
    "a\u2028b\u2029c,           a?b?c",
    "'gpj.\u202eexe',           gpj.?exe",
    "zero\u200bwidth\ufeff,     zero?width?",
    "a\ud800b,                  a?b"
  })
  void charactersThatSteerATerminalAreShownAsQuestionMarks(String text, String shown) {
    assertThat(TerminalText.of(text)).isEqualTo(shown);
  }
}
