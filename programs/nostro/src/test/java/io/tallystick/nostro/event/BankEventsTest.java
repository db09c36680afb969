package io.tallystick.nostro.event;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.client.UserData;
import io.tallystick.nostro.event.entry.ItemDecided;
import io.tallystick.nostro.event.order.OrderApproved;
import io.tallystick.program.event.Event;
import io.tallystick.program.ledger.Codes;
import io.tallystick.program.ledger.Movement;
import io.tallystick.program.ledger.Ops;
import io.tallystick.program.ledger.Posting;
import io.tallystick.program.ledger.TransferRow;
import io.tallystick.program.ledger.WaitingRow;
import io.tallystick.protocol.Id;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BankEventsTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      quoteCharacter = '`',
      textBlock =
          """
          900; EUR; 0; A/r|1| typed pay-in; to A by the manual pay-in r|1
          900; EUR; 0; main/ref 1; Refers to main/ref 1
          901; EUR; 1; {"entry":"e","purpose":"OPEN","reported":"2026-11-10","uetr":"u","name":"N","text":"t"}; entry of 2026-11-10 (t)
          901; EUR; 0; main/ref 1; Refers to main/ref 1
          901; EUR; 0; {"entry":"e","amount":5,"place":"PAID_IN","subject":"A","forward_to":"2026-11-12","source":"NOTICE","reported":"2026-11-10","hashes":"1 2 3 4 0 f","name":"N","company":true,"address":["s","","t","GB"]}; a pay-in of A from 2026-11-12
          908; EUR; 0; {"entry":"e","amount":-5,"place":"HELD","source":"STATEMENT","reported":"2026-11-10","statement":2,"reversal":true,"hashes":"1 0 0 0 0"}; again on 2026-11-10
          903; EUR; 1; A/EUR/r ORDERED 2 ORDERED; A/EUR/r ORDERED 2 is ordered
          903; EUR; 2; A/EUR/r ACCEPTED by the bank; A/EUR/r is accepted
          904; EUR; 0; pay-out r came back was paid after all; refund of the pay-out r came back,
          904; EUR; 0; pay-out r came back; Refunds the pay-out r
          905; EUR; 0; 2026-11-11 -5 2026-11-10 7 no. 1; Statement no. 1,
          906; EUR; 0; main/ref 1| assigned to A by anna; main/ref 1 is assigned to A
          906; OPS; 0; f79e assigned to A by c by d; Books item f79e to A. Requested by c by d.
          906; OPS; 0; part of f79e assigned to A by anna; a part of item f79e to A
          906; OPS; 0; f79e matched with A/r 0b12 by anna; the same money as A/r 0b12.
          906; OPS; 0; f79e dismissed by anna; Discards item f79e
          906; OPS; 0; f79e dismissed as corrected by anna; Closes item f79e
          906; OPS; 0; f79e accepted by anna; Accepts item f79e
          906; OPS; 0; f79e made available before its value date 2026-11-12 by anna; value date 2026-11-12.
          906; OPS; 0; f79e taken back by anna; f79e back into suspense
          906; OPS; 0; pay-in A/a by b taken back by anna; Cancels the manual pay-in A/a by b and
          909; EUR; 0; {"why":"w","entry":"e","move":2,"place":"SUSPENSE","remark":"r","alarm":true}; booked to suspense (r)
          910; EUR; 0; invoice 7; (invoice 7)
          911; EUR; 0; {"type":"statement","name":"s","opened":"2026-11-09","opening":0,"closed":"2026-11-10","closing":5,"page":0,"count":1,"digest":-1,"split_digest":2,"replaces":"1-3 7-7"}; Statement s,
          911; EUR; 0; {"type":"dispute","key":"k","kind":"CONFLICT","day":"2026-11-10","amount":5,"what":"w","rivals":""}; is not booked: w
          911; EUR; 0; {"why":"w","type":"end","key":"k","end":"DISMISSED"}; Discards the statement
          911; EUR; 0; {"why":"w","type":"use","key":"difference"}; unexplained difference
          911; EUR; 0; {"type":"unconfirmed","entry":"e","line":"l"}; a part of a statement
          911; EUR; 0; {"type":"statement","name":"s","opened":"2026-11-09","opening":0,"closed":"2026-11-10","closing":5,"page":2,"count":1,"digest":-1,"split_digest":2,"format":"MT950","number":42,"first_page":2,"last_page":3,"follows_page":true,"has_next_page":false,"previous_day":"2026-11-09","content":7,"reports":1,"entries":"k","replaces":""}; Statement s,
          911; EUR; 0; {"type":"lines","statement":7,"lines":"AAAAAAAAAAAB9AAAUR8AAFEgAABRHwAAAAAAAAABAAAAAAAAAAIAAU4AAUEBAAAAAAAAAAUAAAAAAAAAAwAAAAAAAAAE"}; lines of the statement S7
          911; EUR; 0; {"type":"day","day":"2026-11-10","seen":7,"part":0,"steps":[["NAME",7,0,0],["REVERSE",6,1,3],["DROP",5,0,1],["BOOK",7,1,2]]}; Lines to book: 1. Lines to reverse: 2.
          911; EUR; 0; {"why":"w","type":"end","key":"k","end":"CHANGED"}; Ends other requests
          906; OPS; 0; f79e decided for the booking day 2026-11-10 by anna; booked for 2026-11-10.
          906; OPS; 0; f79e confirmed as complete by anna; missing in the gap f79e
          912; EUR; 0; any text; waits for the other pages
          913; OPS; 2; {"pay_out":"A/EUR/r","state":"REJECTED","refunded":"5","facts":[],"why":"rejected by anna"}; A/EUR/r as rejected
          915; OPS; 3; A/EUR/r; is order 3
          916; OPS; 12; withdrawal of A/EUR/a by b by c by d; A/EUR/a by b is withdrawn by c by d
          917; EUR; 0; repays a debt; Repays
          919; EUR; 0; invoice 7; value date 1970-01-01
          924; EUR; 0; the bank's report replaces the pay-in r; the manual pay-in r
          924; EUR; 0; a manual pay-in replaces a decision on an open item; a decision on an open item
          """)
  void aStoredNoteIsPrintedBackAndDescribed(
      int code, String ledger, int data32, String note, String words) {
    TransferRow row =
        new WaitingRow(
            code, new Movement("a", "b", 0, ledger), new UserData(Id.ZERO, 0, data32), note);

    Event event = BankEvents.read(row).orElseThrow();

    assertThat(event.code()).isEqualTo(code);
    assertThat(event.note()).isEqualTo(note);
    assertThat(event.text()).contains(words);
  }

  @Test
  void theDebitOfControlInAnOrdersChainIsNoOrder() {
    assertThat(OrderApproved.read(Posting.of(Id.ZERO, Codes.BANK_ORDER, Ops.approval("a"))))
        .isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"MATCH, f79e", "CANCEL_PAY_IN, ''"})
  void aDecisionIsPrintedBackWhereverItsNoteWasCutOff(ItemDecided.Kind kind, String item) {
    for (int length = 160; length <= 200; length++) {
      Posting row =
          new ItemDecided(kind, item, "r".repeat(length), "anna")
              .posting(new BankIds("fx"), "1", Ops.approval("a"));

      assertThat(BankEvents.read(row).map(Event::note)).contains(row.note());
    }
  }
}
