package io.tallystick.cards.scheme.event.cardholder;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.cards.scheme.ledger.Accounts;
import io.tallystick.client.UserData;
import io.tallystick.program.event.Event;
import io.tallystick.program.ledger.Posting;
import io.tallystick.protocol.Id;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CardholderEventsTest {
  private static Optional<Event> read(int code, String note) {
    UserData data = new UserData(new Id(0x82726df08d89ef78L, 0x7b9a629dee554653L), 7, 0);
    return CardholderEvents.read(
        Posting.of(new Id(0, 1), code, Accounts.none()).with(data).with(note));
  }

  @ParameterizedTest(name = "{0} {1}")
  @CsvSource(
      delimiter = '~',
      textBlock =
          """
          650 ~ ''
          657 ~ ''
          650 ~ request|00|tok:1|A|sale|many|EUR|0||0|||||
          653 ~ gift|00|tok:1|A|sale|1|EUR|0||0|||||
          653 ~ late|x
          656 ~ matched|754|99999999999999999999|1
          651 ~ active 2039-13 by anna
          722 ~ funding first by anna
          """)
  void anEmptyMalformedOrForeignNoteIsNoEvent(int code, String note) {
    assertThat(read(code, note)).isEmpty();
  }
}
