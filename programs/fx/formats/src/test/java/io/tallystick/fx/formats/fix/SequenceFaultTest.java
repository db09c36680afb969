package io.tallystick.fx.formats.fix;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SequenceFaultTest {
  /** The desk's Logon has the number 19, and it expects 17 from the venue. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # the Logout's text                               | its number | fault
          MsgSeqNum too low, expecting 25 but received 19   | 17         | OURS_TOO_LOW 25
          Bad sequence number (expected=25)                 | 17         | OURS_TOO_LOW 25
          Sequence number too small                         | 1          | OURS_TOO_LOW 0
          MsgSeqNum too high, expecting 1 but received 19   | 17         | OURS_TOO_HIGH 1
          Invalid MsgSeqNum: expected 1, received 19        | 61         | OURS_TOO_HIGH 1
          sequence number 19 is greater than expected       | 4          | OURS_TOO_HIGH 0
          Logon rejected                                    | 2          | OURS_TOO_HIGH 1
          ''                                                | 16         | OURS_TOO_HIGH 1
          Logon rejected                                    | 1          | none
          Closed for maintenance                            | 17         | none
          Closed for the weekly sequence reset              | 18         | none
          Session is busy. Next sequence number expected 19 | 17         | none
          Invalid HeartBtInt: expected 30                   | 17         | none
          Subsequent logons are expected 60 s apart         | 17         | none
          """)
  void aRefusedLogonIsJudgedByItsNumbers(String text, int number, String fault) {
    assertThat(
            SequenceFault.ofRefusal(text, 19, number, 17)
                .map(found -> found.cause() + " " + found.expected())
                .orElse("none"))
        .isEqualTo(fault);
  }
}
