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

/** Notes as releases have stored them. Only the texts may change. */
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
          650 ~ request|00|tok:1|A|sale|8000|EUR|0||200000|TRS5RZ|R¦1|000001|T-1|M-1 Fish|Chips ~ Authorisation request for 80.00 EUR from A, RRN R¦1
          650 ~ advice|00|tok:1|A|cash|5|JPY|0||0|Y1|R1|000001|| ~ Advice of 5 JPY from A, RRN R1
          653 ~ partial|57|tok:1|A|sale|5||0||0||R1|000001|T-1|M-1 ~ Authorisation request for up to 5 minor units of an unknown currency from A, RRN R1: 57 other currency
          653 ~ reversal_advice|00|tok:1|A|sale|6000|EUR|-2000||0||R1|000002|T-1|M-1 ~ Reversal to a total of 60.00 EUR from A, RRN R1
          653 ~ withdrawn|8000 ~ No copy was answered in time, so the approval is withdrawn
          651 ~ active 2039-12 by anna ~ anna set the card to active, valid through 2039-12
          651 ~ lost 2039-12 and 2030-01 by and by ~ and by set the card to lost, valid through 2039-12; the old card is valid through 2030-01
          652 ~ funding first by anna ~ Funding with reference first, imported by anna
          652 ~ withdrawal paid by cheque|1 by anna ~ Withdrawal with reference paid by cheque|1, imported by anna
          654 ~ over|754|9601|8000 ~ Record 754 exceeds authorisation 7 and its tolerance
          655 ~ unmatched|754|20|0 ~ Record 754 has no open authorisation
          656 ~ matched|754|8000|8000 ~ Record 754 matches authorisation 7
          756 ~ unbooked|754|20|0 ~ Record 754 has cleared, but the issuer has to book it on the card
          655 ~ dispute/754/K-1/chargeback/card ~ The cardholder is credited in the dispute of sale 754 (K-1/chargeback)
          654 ~ dispute/754/K-1/decision/A/5/card ~ The cardholder is charged in the dispute of sale 754 (K-1/decision/A/5)
          657 ~ card file 82726df08d89ef787b9a629dee554653: EUR 20.00 funded, 0.00 withdrawn by anna ~ Card file 82726df08d89ef787b9a629dee554653, imported by anna, adds 20.00 EUR to cards and withdraws 0.00 EUR
          657 ~ card file 82726df08d89ef787b9a629dee554653: BHD 1,000.001 funded, 0.000 withdrawn; JPY 0 funded, 5 withdrawn; and more by USD 9.00 funded, 0.00 withdrawn by x ~ Card file 82726df08d89ef787b9a629dee554653, imported by USD 9.00 funded, 0.00 withdrawn by x, adds 1,000.001 BHD to cards and withdraws 0.000 BHD; adds 0 JPY to cards and withdraws 5 JPY; and any amount in further currencies
          650 ~ release of 1,080.00 EUR, authorisation 7, by a, by b ~ Release of the hold of 1,080.00 EUR for authorisation 7, requested by a, by b. The cardholder can spend the money again
          706 ~ release of 5 JPY, authorisation 7, by anna ~ Release of the hold of 5 JPY for authorisation 7, requested by anna. The cardholder can spend the money again
          658 ~ tok:1 A 2911 ~ A sent a wrong expiry date for card tok:1
          775 ~ tok:1 by Anna by proxy ~ Anna by proxy lifted the lock-outs of card tok:1
          """)
  void aStoredNotePrintsBackTheSame(int code, String note, String text) {
    Event event = read(code, note).orElseThrow();

    assertThat(event.code()).isEqualTo(code);
    assertThat(event.note()).isEqualTo(note);
    assertThat(event.text()).isEqualTo(text);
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
