package io.tallystick.client;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class TransferStateTest {
  @ParameterizedTest(name = "{0}, final {1}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          abandoned | true  | true
          declined  | true  | true
          refused   | true  | true
          refused   | false | false
          settled   | true  | false
          conflict  | true  | false
          conflict  | false | false
          waiting   | false | false
          expired   | false | false
          not_found | false | false
          """)
  void aCallerMayPayAnotherWayOnlyIfNothingHasSettledOrCan(
      String state, boolean isFinal, boolean mayPay) {
    assertThat(new TransferState("t-1", state, isFinal, "", 0, "", "").canNeverSettle())
        .isEqualTo(mayPay);
  }
}
