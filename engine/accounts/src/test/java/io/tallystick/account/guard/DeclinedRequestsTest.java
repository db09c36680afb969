package io.tallystick.account.guard;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.account.TestLedger;
import io.tallystick.protocol.Id;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DeclinedRequestsTest {
  @ParameterizedTest
  @CsvSource({
    // transfers declined, from 1 on | transfer | still declined
    "4096, 1,    true",
    "4097, 1,    false",
    "4097, 2,    true",
    "4097, 4097, true",
  })
  void anAccountRemembersItsLatest4096Declines(int declines, long transfer, boolean isDeclined) {
    DeclinedRequests declined = new DeclinedRequests();
    for (int number = 1; number <= declines; number++) {
      Id id = new Id(0, number);
      declined.add(new GuardEvent.Declined(id, id, Id.ZERO, number, new byte[64], ""));
    }

    assertThat(declined.anyOf(TestLedger.transfer(transfer, 5).records()).isPresent())
        .isEqualTo(isDeclined);
  }
}
