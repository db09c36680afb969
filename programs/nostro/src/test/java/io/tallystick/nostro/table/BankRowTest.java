package io.tallystick.nostro.table;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Account numbers as people type them. */
final class BankRowTest {
  private static Instruction read(String account) {
    Map<String, String> cells =
        Map.of("member", "A", "currency", "EUR", "bic", "AAAAATWW", "account", account);
    return new BankRow(
            new BankRow.Fields() {
              @Override
              public String text(String column) {
                return cells.getOrDefault(column, "");
              }

              @Override
              public TallystickException malformed(String column, String rule) {
                return TallystickException.of(ErrorKind.INVALID, "malformed", column + ": " + rule);
              }
            })
        .instruction();
  }

  @ParameterizedTest
  @CsvSource({
    "AT611904300234573201, AT611904300234573201",
    "AT61 1904 3002 3457 3201, AT611904300234573201",
    "at61 1904 3002 3457 3201, AT611904300234573201",
    "000 445 5667, 0004455667",
    "50040000/123456, 50040000/123456",
    "AC-a, AC-a",
  })
  void areReadWithoutBlanks(String typed, String account) {
    assertThat(read(typed).account()).isEqualTo(account);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"AT611904300234573201 second line", "AT611904300234573202", "4455667 old", ""})
  void areRefusedWithOtherTextBesideThem(String typed) {
    assertThatThrownBy(() -> read(typed)).hasMessageStartingWith("account: ");
  }
}
