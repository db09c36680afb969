package io.tallystick.cards.clearing.dispute;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.cards.clearing.booking.Clearer;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The free text of a dispute's record. */
class DisputeTextTest {
  private final Disputes scheme = new Disputes();

  private String send(String text) {
    List<String> record = List.of(Disputes.record("1 c chargeback 1") + text);
    return Clearer.clear(scheme.ledger, Disputes.file("B", 1, "", record));
  }

  @ParameterizedTest
  @CsvSource({
    "4111.1111.1111.1111,                  4111.11**.****.1111",
    "4111/1111/1111/1111,                  4111/11**/****/1111",
    "4111  1111 - 1111  1111,              4111  11** - ****  1111",
    "4111\u00a01111\u00a01111\u202f1111,   4111\u00a011**\u00a0****\u202f1111",
    "4111111111111111 4111 1111 1111 1111, 411111******1111 4111 11** **** 1111",
    "4111111111111111 and 4222222222222,   411111******1111 and 422222***2222",
    "order 4111111111111112,               order 4111111111111112",
    "refund 75413336360000000000062,       refund 75413336360000000000062"
  })
  void cardNumbersAreMasked(String text, String stored) {
    send(text);
    assertThat(stored()).isEqualTo(stored);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", " ", "/"})
  void bothOfTwoNeighboursAreMasked(String between) {
    send("4111111111111111" + between + "5500000000000004");
    assertThat(stored()).matches("411111\\*{6}.{4}" + between + ".{6}\\*{6}0004");
  }

  private String stored() {
    return new DisputeReads(scheme.ledger)
        .sale(Disputes.arn(1))
        .cases()
        .get("c")
        .step()
        .record()
        .text();
  }

  @ParameterizedTest
  @ValueSource(ints = {0x61C, 0x200E, 0x200F, 0x202A, 0x202E, 0x2066, 0x2069})
  void bidirectionalControlsAreRefused(int character) {
    assertThat(send("a" + Character.toString(character))).contains("|text_control_character|");
  }
}
