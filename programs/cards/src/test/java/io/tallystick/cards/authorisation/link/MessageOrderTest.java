package io.tallystick.cards.authorisation.link;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.cards.scheme.card.CardAccounts;
import io.tallystick.cards.scheme.event.cardholder.MessageKey;
import io.tallystick.cards.scheme.event.cardholder.ResponseCode;
import io.tallystick.cards.scheme.ledger.Accounts;
import io.tallystick.cards.scheme.ledger.Ids;
import io.tallystick.client.RowResult;
import io.tallystick.client.UserData;
import io.tallystick.program.ledger.Movement;
import io.tallystick.program.ledger.Phase;
import io.tallystick.program.ledger.Posting;
import io.tallystick.protocol.Id;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Messages that follow their request on another day, or arrive out of order. The terminal is five
 * hours behind UTC: EVE is its last minute of December 21, MORNING its first of December 22, and
 * OF_EVE the rest of element 90 for a message of EVE.
 */
class MessageOrderTest {
  private static final String RULES =
      """
      a completion after midnight: a 0100 7500 EVE -> 00; b 0120 2000 38=A of=a OF_EVE MORNING -> 00; b 0121 2000 38=A of=a OF_EVE MORNING -> 00; card 9000 2000 0
      a reversal after midnight: a 0100 7500 EVE -> 00; r 0400 7500 of=a OF_EVE MORNING -> 00; r 0401 7500 of=a OF_EVE MORNING -> 00; card 9000 0 0
      with an RRN and terminal of their own: a 0100 75 EVE -> 00; b 0120 20 38=A of=a OF_EVE MORNING 37=X 41=Y -> 00; card 9000 20 0; r 0420 20 of=a OF_EVE MORNING 37=Z -> 00; card 9000 0 0
      the time of a repeat names it too: a 0100 75 EVE -> 00; r 0400 75 of=a sent=1222045955 MORNING -> 00; card 9000 0 0
      the time tells two days apart: a 0100 75 EVE -> 00; b 0100 75 11=1 37=RRN1 MORNING -> 00; r 0400 75 of=a OF_EVE MORNING 95=5 -> 00; present 1 75 id=b -> matched; card 8925 5 0
      zeros in element 90 need the code: a 0100 75 -> 00; q 0400 75 37=RRN1 90=ZEROS -> 25; p 0400 75 37=X code=a 90=ZEROS -> 25; card 9000 75 0; r 0400 75 37=RRN1 code=a 90=ZEROS -> 00; r 0401 75 37=RRN1 code=a 90=ZEROS -> 00; card 9000 0 0
      and so does a STAN alone after midnight: a 0100 75 EVE -> 00; q 0400 75 of=lost 37=RRN1 code=a MORNING -> 25; b 0120 20 of=a code=a MORNING -> 00; card 9000 20 0; r 0400 20 of=a code=a MORNING -> 00; card 9000 0 0
      another day's time finds nothing: a 0100 75 EVE -> 00; r 0400 75 of=a sent=1221045950 MORNING -> 25; card 9000 75 0
      another BIN of the acquirer: a 0100 75 32=378282 EVE -> 00; r 0400 75 of=a 32=520000 sent=1222045950:378282 MORNING -> 00; card 9000 0 0
      another member's BIN is neither released nor blocked: r 0400 75 of=a 32=378282 OF_EVE MORNING -> 25; b 0120 1 38=A of=a 32=378282 OF_EVE MORNING -> 00; a 0100 75 EVE -> 00; s 0400 75 of=a 32=378282 OF_EVE MORNING -> 25; card 9000 76 0
      a reversal overtakes over midnight: r 0400 75 of=a OF_EVE MORNING -> 25; a 0100 75 EVE -> 12; card 9000 0 0
      a completion overtakes: b 0120 20 38=A of=a -> 00; a 0100 75 -> 94; b 0121 20 38=A of=a -> 00; a 0120 75 38=S -> 00; card 9000 20 0; present 1 20 id=b -> matched advised; card 8980 0 0
      and over midnight: b 0120 20 38=A of=a OF_EVE MORNING -> 00; a 0100 75 EVE -> 94; card 9000 20 0; r 0400 20 of=b 37=RRN2 MORNING -> 00; card 9000 0 0
      reversing the request ends it: b 0120 20 38=A of=a -> 00; r 0400 20 of=a -> 00; b 0121 20 38=A of=a -> 00; card 9000 0 0
      a completion of 0 overtakes: b 0120 0 38=A of=a -> 00; a 0100 75 -> 94; card 9000 0 0
      the completion of a decline holds: a 0100 9001 -> 51; b 0120 20 38=A of=a -> 00; b 0121 20 38=A of=a -> 00; card 9000 20 0
      an advice after its presentment: present 1 96 RRN=RRN1 -> unmatched; a 0120 80 38=A -> 00; present 2 4 AUTHORISATION=B -> unmatched; b 0120 4 38=B -> 00; card 8900 0 0
      and under the key of a decline: a 0100 9001 -> 51; present 1 96 rrn=a -> unmatched; a 0120 9001 38=A -> 00; card 8904 0 0
      another sale's advice holds: present 1 96 RRN=X AUTHORISATION=Y1 -> unmatched; a 0120 1 38=Y1 -> 00; b 0120 2 38=Y1 37=X 32=378282 -> 00; refund 2 96 RRN=Z -> unmatched; c 0120 4 38=A 37=Z -> 00; card 9000 7 0
      """;

  private final Issuing issuing = new Issuing();

  @AfterEach
  void stop() {
    issuing.close();
  }

  private void play(String script) throws IOException {
    issuing.play(
        script
            .replace("ZEROS", "0100" + "0".repeat(38))
            .replace("OF_EVE", "sent=1222045950")
            .replace("EVE", "7=1222045950 12=235950 13=1221")
            .replace("MORNING", "7=1222050010 12=000010 13=1222"));
  }

  static Stream<Arguments> rules() {
    return RULES
        .lines()
        .map(line -> line.split(": ", 2))
        .map(parts -> Arguments.of(parts[0], parts[1]));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("rules")
  void aSaleHoldsOnce(String rule, String script) throws IOException {
    play(script);
    assertThat(issuing.log).as(rule).allMatch(line -> line.startsWith("signed on"));
    assertThat(issuing.alarms).as(rule).isEmpty();
  }

  /** A request of EVE, and the completion and reversal that 0.5.0 failed to match with it. */
  @Test
  void whatAnEarlierReleaseAnsweredIsARepeat() throws IOException {
    CardAccounts card = new CardAccounts(issuing.token, "B", "EUR");
    storeAsReleased(
        "000001/2026-12-21",
        650,
        card.debit(75),
        "request|00|%s|A|sale|75|EUR|0||0|OLD123|RRN1|000001|T-1|M-1");
    storeAsReleased(
        "000002/2026-12-22",
        650,
        card.debit(20),
        "advice|00|%s|A|sale|20|EUR|0||0|A|RRN1|000002|T-1|M-1");
    storeAsReleased(
        "000001/2026-12-22",
        653,
        Accounts.none(),
        "reversal|25|%s|A|sale|0|EUR|0||0||RRN1|000003|T-1|M-1");
    int transfers = issuing.ledger.size();

    play(
        "a 0101 75 EVE -> 00 38=OLD123; b 0121 20 38=A of=a OF_EVE MORNING -> 00; r 0401 75 of=a OF_EVE MORNING -> 25");

    assertThat(issuing.ledger.size()).isEqualTo(transfers);
    play("card 9000 95 0; s 0400 75 of=a OF_EVE MORNING -> 00; card 9000 20 0");
  }

  private void storeAsReleased(String stanAndDay, int code, Movement movement, String note) {
    Id id =
        new Ids()
            .of("authorisation/" + issuing.token + "/541333/RRN1        /T-1     /" + stanAndDay);
    Posting row =
        Posting.of(id, code, movement)
            .with(movement.amount() > 0 ? Phase.holding(604_800) : Phase.SINGLE)
            .with(new UserData(id, MessageKey.networkId(id), 0))
            .with(note.replace("%s", issuing.token));
    assertThat(issuing.ledger.submit(List.of(row)).join()).allMatch(RowResult::isCreated);
  }

  @Test
  void responsesAndReversalsWithoutAnOriginalAreCounted() throws IOException {
    issuing.ledger.limitHolds(1);
    play(
        "a 0100 1 -> 00; b 0100 1 -> 91; c 0100 1 -> 91; d 0100 1 14= -> 30; r 0400 1 of=x -> 25; s 0420 1 of=y -> 00; t 0420 1 of=a -> 00");

    assertThat(issuing.counts.byCode())
        .containsAllEntriesOf(Map.of("00", 3L, "25", 1L, "30", 1L, "91", 2L, "96", 0L));
    assertThat(issuing.counts.unmatchedReversals()).isEqualTo(2);
    assertThat(issuing.counts.newFailures()).isEqualTo(Map.of(ResponseCode.LEDGER_UNAVAILABLE, 2L));
    assertThat(issuing.counts.newFailures()).isEmpty();
  }
}
