package io.tallystick.cards.scheme.event.route;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.cards.scheme.ledger.Accounts;
import io.tallystick.cards.scheme.ledger.Code;
import io.tallystick.cards.scheme.ledger.Ids;
import io.tallystick.program.event.Event;
import io.tallystick.program.ledger.Posting;
import io.tallystick.protocol.Id;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Stored notes and ids, which every later release has to read. */
class RouteEventsTest {
  private static final String MESSAGE =
      "ff000000000000000000000000000001|request|B|sale|500|EUR|||541333|000001|1221180000|R‖1|000000|190000|1221|5411|051|T-1|M-1|Café";

  private static Posting row(String note) {
    return Posting.of(Id.ZERO, Code.MESSAGE, Accounts.none())
        .with(note.replace("MESSAGE", MESSAGE));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      textBlock =
          """
      route|tok:1|A|0|500|n|n|received|MESSAGE||604800|0; RRN R|1, routed to B
      route|tok:1|A|1|500|n|n|decided|0|approved|00|ABC123|500|-7; approved with 00
      route|tok:1|A|1|0|n|y|decided|0|timed_out|91||0|0; not recorded in time
      route|tok:1|A|2|0|n|y|copied|0|withdrawn|-7; withdrawn
      route|tok:1|A|2|0|y|y|approved_late|0; already ended
      route|tok:1|A|2|300|n|y|reversed|0|300|000002; Partial reversal
      route|tok:1|A|0|0|n|n|redirected|zg3d62r5s; 100000000000000
      route|tok:1|A|0|0|n|n|blocked|y; Reversed before
      owed|tok:1|A|1|time_out|0|0|1221180000||MESSAGE; B is owed a reversal after a time-out
      owed_ended|acknowledged|00; acknowledged the message with 00
      number_lost|ff000000000000000000000000000001; is lost
      folder|ff000000000000000000000000000001; which folder
      route|tok:1|A|1|0|n|y|decided|0|over_limit|05||0|0; stop_at was exceeded
      issuer|B|-3|2|100|5|1|12|40; p99 latency 40 ms
      requests_decided|1798761600|0; 2027-01-01T00:00:00Z
      """)
  void aNotePrintsBack(String note, String text) {
    Event event = RouteEvents.read(row(note)).orElseThrow();

    assertThat(event.note()).isEqualTo(row(note).note());
    assertThat(event.text()).contains(text);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "route|",
        "route|tok:1|A|0|-1|n|n|blocked|y",
        "route|tok:1|A|0|0|n|n|other",
        "owed|tok:1|A|1|time_out|0|0|1221180000|TOOLONG|MESSAGE",
        "number_lost|x"
      })
  void aMalformedNoteIsNoEvent(String note) {
    assertThat(RouteEvents.read(row(note))).isEmpty();
  }

  @Test
  void aStepsIdFollowsFromItsKeyAndNumber() {
    assertThat(new RouteKey("tok:1", "A", 7).stepId(2))
        .isEqualTo(new Ids().of("route/tok:1/A/7/2/step"));
  }
}
