package io.tallystick.cards.scheme.event.route;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.cards.scheme.ledger.Accounts;
import io.tallystick.cards.scheme.ledger.Code;
import io.tallystick.cards.scheme.ledger.Ids;
import io.tallystick.program.ledger.Posting;
import io.tallystick.protocol.Id;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RouteEventsTest {
  private static final String MESSAGE =
      "ff000000000000000000000000000001|request|B|sale|500|EUR|||541333|000001|1221180000|R‖1|000000|190000|1221|5411|051|T-1|M-1|Café";

  private static Posting row(String note) {
    return Posting.of(Id.ZERO, Code.MESSAGE, Accounts.none())
        .with(note.replace("MESSAGE", MESSAGE));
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
