package io.tallystick.program.currency;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigDecimal;
import java.util.Locale;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MoneyTest {
  @ParameterizedTest
  @ValueSource(ints = {0, 2, 3, 8})
  void amountsOfEveryLengthReadAsTheJdkPrintsThem(int scale) {
    for (long digits = Long.MIN_VALUE; digits != 0; digits /= 10) {
      for (long amount : new long[] {digits, -digits, 0}) {
        assertThat(Money.format(amount, scale))
            .isEqualTo(
                String.format(Locale.ROOT, "%,." + scale + "f", BigDecimal.valueOf(amount, scale)));
      }
    }
  }
}
