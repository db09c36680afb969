package io.tallystick.program.event;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.client.UserData;
import io.tallystick.program.event.standing.StandingEvents;
import io.tallystick.program.ledger.Codes;
import io.tallystick.program.ledger.Ops;
import io.tallystick.program.ledger.Posting;
import io.tallystick.protocol.Id;
import java.io.IOException;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ProgramEventsTest {
  @TestFactory
  Stream<DynamicTest> storedSamples() throws IOException {
    return StoredEvents.tests(
        "/program-events.tsv",
        EventReader.anyOf(ProgramEvents::read, StandingEvents::read),
        "io.tallystick.program.event");
  }

  @ParameterizedTest
  @CsvSource({"r-1, anna", "sent by wire, anna", "r-1, anna by proxy", "a by b, c by d"})
  void theReferenceOfAPayInIsReadWhateverItAndTheNameContain(String reference, String who) {
    PayInEntered payIn = new PayInEntered(Codes.CARD_PAY_IN, reference, who);
    Posting row = payIn.posting(Id.ZERO, Ops.none("a", "b"));

    assertThat(PayInEntered.read(row, any -> false)).contains(payIn);
    assertThat(PayInEntered.read(row.with(UserData.NONE), reference::equals)).contains(payIn);
  }
}
