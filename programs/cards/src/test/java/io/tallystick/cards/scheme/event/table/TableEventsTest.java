package io.tallystick.cards.scheme.event.table;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.cards.scheme.event.CardEvents;
import io.tallystick.cards.scheme.ledger.Accounts;
import io.tallystick.program.event.Event;
import io.tallystick.program.ledger.Posting;
import io.tallystick.protocol.Id;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Stored notes parse, print back the same, and have a text. */
class TableEventsTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          703 | bins dd49e92b loaded by anna            | of the table bins
          703 | bins dd49e92b loaded by a  loaded by b  | a  loaded by b loaded
          704 | member,name\\nA,Alpha\\n                | Part 1
          """)
  void aStoredNotePrintsBackTheSame(int code, String note, String text) {
    Event event =
        CardEvents.read(Posting.of(Id.ZERO, code, Accounts.none()).with(note)).orElseThrow();
    assertThat(event.code()).isEqualTo(code);
    assertThat(event.note()).isEqualTo(note);
    assertThat(event.text()).contains(text);
  }
}
