package io.tallystick.fx.app.event;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.fx.trades.ledger.Accounts;
import io.tallystick.fx.trades.ledger.Code;
import io.tallystick.program.event.StoredEvents;
import io.tallystick.program.event.standing.StandingEvents;
import io.tallystick.program.ledger.Codes;
import io.tallystick.program.ledger.Posting;
import io.tallystick.protocol.Id;
import java.io.IOException;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The codes and notes are literal, because ledgers store them. */
class FxEventsTest {
  @TestFactory
  Stream<DynamicTest> everyEventKeepsItsStoredForm() throws IOException {
    return StoredEvents.tests("/fx-events.tsv", FxEvents::read, "io.tallystick.fx");
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "suspended D, true",
    "short D 2026-11-12, true",
    "done suspend D as order 1, true",
    "lapsed bank_suspended suspend D as order 1, true",
    "done reinstate D as order 2, false",
    "held 2026-11-12, false"
  })
  void theQueueReadsABanksStandingFromTheDesksOwnEvents(String note, boolean isRead) {
    Posting row = row(Code.DEFAULT_RECORD, note);

    assertThat(StandingEvents.read(row)).isEqualTo(isRead ? FxEvents.read(row) : Optional.empty());
  }

  @Test
  void rowsWithoutANoteOrOfAnotherProgramAreNoEvents() {
    assertThat(FxEvents.read(row(Code.NOSTRO, ""))).isEmpty();
    assertThat(FxEvents.read(row(Codes.QUEUE_PAID, "C/C1"))).isEmpty();
  }

  private static Posting row(int code, String note) {
    return Posting.of(Id.ZERO, code, Accounts.none()).with(note);
  }
}
