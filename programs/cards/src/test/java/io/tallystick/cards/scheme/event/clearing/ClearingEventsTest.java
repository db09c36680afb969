package io.tallystick.cards.scheme.event.clearing;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.cards.scheme.ledger.Accounts;
import io.tallystick.cards.scheme.ledger.Code;
import io.tallystick.client.UserData;
import io.tallystick.program.event.Event;
import io.tallystick.program.event.StoredEvents;
import io.tallystick.program.ledger.WaitingRow;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

class ClearingEventsTest {
  static Stream<Arguments> notes() throws IOException {
    return StoredEvents.rows("/card-events.tsv")
        .filter(row -> ClearingEvents.read(row).isPresent())
        .map(row -> Arguments.of(row.code(), row.note()));
  }

  private static Optional<Event> read(int code, String note) {
    return ClearingEvents.read(new WaitingRow(code, Accounts.none(), UserData.NONE, note));
  }

  @ParameterizedTest
  @MethodSource("notes")
  void aStoredNoteReadsAsASentence(int code, String note) {
    assertThat(read(code, note).orElseThrow().text()).endsWith(".");
  }

  @ParameterizedTest
  @MethodSource("notes")
  void aDamagedNoteStopsNoReader(int code, String note) {
    assertThat(read(code, "")).isEmpty();
    assertThat(read(Code.TABLE_PART, note)).isEmpty();
    for (int at = 0; at < note.length(); at++) {
      for (String rest :
          List.of("", "x" + note.substring(at), "9".repeat(20) + note.substring(at))) {
        read(code, note.substring(0, at) + rest)
            .ifPresent(event -> assertThat(event.text()).isNotBlank());
      }
    }
  }
}
