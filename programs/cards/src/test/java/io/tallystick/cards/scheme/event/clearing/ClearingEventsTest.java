package io.tallystick.cards.scheme.event.clearing;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.cards.scheme.file.Kind;
import io.tallystick.cards.scheme.ledger.Accounts;
import io.tallystick.cards.scheme.ledger.Code;
import io.tallystick.client.UserData;
import io.tallystick.program.event.Event;
import io.tallystick.program.ledger.WaitingRow;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** The notes are stored data. Never change one here to make a test pass. */
class ClearingEventsTest {
  private static final String DECISION = "D|7541|K-1|decision|50000|EUR|fraud||for B by Anna";

  static Stream<Arguments> notes() {
    return Stream.of(
        Arguments.of(
            Kind.SALE.code(),
            "P|7541|sale|first|||tok|50000|EUR|2026-12-21|5812|M|T|Shop|Wien|AT|chip||||||",
            "A sale of 500.00 EUR, dated 2026-12-21, with the ARN 7541."),
        Arguments.of(
            Kind.CASH.code(),
            "P|7542|cash|first|R||tok|500|JPY|2026-12-21|6011|M|T|ATM|Wien|AT|chip|||||7541|x by y",
            "The reversal of a cash withdrawal of 500 JPY"),
        Arguments.of(Code.FILE_TAKEN, "file A/1 records 2 sha256 4e32", "with 2 records."),
        Arguments.of(
            Code.FILE_TAKEN,
            "file A/1 records 1 sha256 4e32 marked when finished",
            "with 1 record."),
        Arguments.of(
            Code.FILE_TAKEN,
            "file A-2/17 records 0 sha256 4e32 rules 2 marked when finished",
            "File A-2/17 is accepted"),
        Arguments.of(
            Code.FILE_FINISHED,
            "file A/1 accepted 3 rejected 1 cleared EUR:2:75000:0;USD:1:0:5",
            "3 cleared, 1 rejected"),
        Arguments.of(
            Code.FILE_FINISHED, "file B/1 accepted 1 rejected 0 cleared ", "File B/1 is finished"),
        Arguments.of(
            Code.FILE_FINISHED,
            "file A/2 abandoned by a/1 by b | accepted",
            "a/1 by b | accepted abandons file A/2"),
        Arguments.of(Code.SCHEME_FEE, "scheme fee cross border", "\"cross border\""),
        Arguments.of(
            Code.REFUND_MARK,
            "amount|acquirer_over_limit|pay in 5 | then send",
            "with acquirer_over_limit: pay in 5 | then send."),
        Arguments.of(
            Code.DISPUTE_MARK, "stage|too_late|the last day was 2026-12-21", "with too_late"),
        Arguments.of(Code.REFUND_TOTAL, "refunded of 7541: 300", "total 300 minor units"),
        Arguments.of(
            Code.CHARGEBACK,
            "D|7541|K-1|chargeback|50000|EUR|fraud||",
            "the chargeback in case 7541/K-1"),
        Arguments.of(
            Code.DISPUTE_STEP,
            "1|B/1|2|B|B|A|fraud|50000|50000|105|0|45|0|D|7541|K-1|chargeback|50000|EUR|fraud||",
            "B charges back 500.00 EUR to A."),
        Arguments.of(
            Code.DISPUTE_STEP,
            "5||0|B|B|A|fraud|50000|50000|105|2500|-1|0|" + DECISION,
            "B gets or keeps the contested 500.00 EUR, and A pays the fee of 25.00 EUR."),
        Arguments.of(Code.ARBITRATION, DECISION, "Decides the arbitration over 500.00 EUR for B."),
        Arguments.of(Code.DISPUTE_FEE, DECISION, "The network's fee for the decision"),
        Arguments.of(Code.CONTROL, "unbacked credit 0x1f kept by a by b", "Requested by a by b."),
        Arguments.of(
            Code.CORRECTION,
            "unbacked credit 0x1f reversed",
            "reversal of the unbacked credit 0x1f"),
        Arguments.of(Code.REFUND_MARK, "earlier", "from before the suspension"),
        Arguments.of(Code.REFUND_MARK, "admitted", "two people"),
        Arguments.of(
            Code.SALE_REFERRED,
            "7541 500 EUR B collateral",
            "B is suspended: its collateral does not cover"),
        Arguments.of(
            Code.FILE_REFERRED,
            "A/3 3 EUR:2:700:0;USD:1:5:0",
            "3 sales for 7.00 EUR and 0.05 USD in file A/3"),
        Arguments.of(
            Code.SALES_ADMITTED,
            "A/3 3 EUR:2:700:0 by a by b",
            "Admits 3 sales for 7.00 EUR and other currencies"));
  }

  private static Optional<Event> read(int code, String note) {
    return ClearingEvents.read(new WaitingRow(code, Accounts.none(), UserData.NONE, note));
  }

  @ParameterizedTest
  @MethodSource("notes")
  void aStoredNotePrintsBackAndReadsAsASentence(int code, String note, String text) {
    Event event = read(code, note).orElseThrow();
    assertThat(event.code()).isEqualTo(code);
    assertThat(event.note()).isEqualTo(note);
    assertThat(event.text()).contains(text).endsWith(".");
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
