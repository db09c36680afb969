package io.tallystick.cards.clearing.refund;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tallystick.cards.authorisation.link.Issuing;
import io.tallystick.cards.clearing.booking.Clearer;
import io.tallystick.cards.scheme.file.RecordDraft;
import io.tallystick.cards.scheme.table.TableName;
import io.tallystick.cards.settlement.audit.Audit;
import io.tallystick.cards.settlement.payment.CardPayments;
import io.tallystick.cards.settlement.payment.CardPayments.Payment;
import io.tallystick.program.ledger.ForwardingLedger;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Settled;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Which sales make room for a refund to a kept card. A's {@code stop_at} is 0, and sales pay no
 * interchange. OTHER is a card of B that is not kept here; FALSE is a sale of 1,000 on it.
 */
class RefundRoomTest {
  private final Issuing issuing = new Issuing();

  @BeforeEach
  void limitTheAcquirer() {
    Clearer.load(
        issuing.ledger,
        Map.of(
            TableName.CAPS,
            "A,EUR,0",
            TableName.INTERCHANGE,
            ",,,,,,,0,0,,\ncash,,,,,,,0,100,,",
            TableName.SCHEME_FEES,
            "clearing,,,,acquirer,,0"));
  }

  @AfterEach
  void stop() {
    issuing.close();
  }

  private void play(String script) throws IOException {
    for (String step : script.replace("FALSE", "present 1 1000 OTHER").split("; ", -1)) {
      if (step.contains("OTHER") && !step.contains("->")) {
        RecordDraft record = issuing.record(step.replace("OTHER", "CARD=4111111111111129"));
        assertThat(Issuing.clear(issuing.ledger, issuing.file(record))).as(step).isEmpty();
      } else {
        issuing.play(
            step.replace("OTHER", "CARD=4111111111111129")
                .replace("REJECTED", "acquirer_over_limit"));
      }
    }
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      a false sale             | FALSE; refund 2 1 -> REJECTED; refund 3 1000 OTHER; refund 4 1 OTHER -> REJECTED
      nor its interchange      | present 1 1000 OTHER KIND=cash; refund 2 1 -> REJECTED
      a sale without a hold    | present 1 1000 -> unmatched; refund 2 1 -> REJECTED; undo 1 1000 -> unmatched
      a posted hold            | a 0100 700 -> 00; present 1 1000 id=a -> over; refund 2 701 -> REJECTED; refund 3 700 -> unmatched
      an advice that held less | a 0120 99900000 38=A -> 00; present 1 99900000 id=a -> matched advised; refund 2 9001 -> REJECTED
      other cards come first   | FALSE; a 0100 700 -> 00; present 2 700 id=a -> matched; refund 3 1200 OTHER; refund 4 501 -> REJECTED; refund 5 500 -> unmatched
      a pay-in                 | FALSE; pay A 300; refund 2 301 -> REJECTED; refund 3 300 -> unmatched
      a reversed refund        | pay A 300; refund 2 300 -> unmatched; undo 2 300 -> unmatched; refund 3 1 -> REJECTED
      a reversed false sale    | pay A 300; present 1 1000 -> unmatched; undo 1 1000 -> unmatched; refund 2 300 -> unmatched
      a settled sale           | FALSE; close; refund 2 1 -> REJECTED; pay B 1000; settle 1; refund 3 1000 -> unmatched
      a carried sale           | FALSE; close; settle 1; carry 1; refund 2 1 -> REJECTED; close; refund 3 1 -> REJECTED; pay B 1000; settle 2; refund 4 1000 -> unmatched
      an earlier held window   | FALSE; close; present 2 300 OTHER; close; pay B 300; settle 2; refund 3 301 -> REJECTED; refund 4 300 -> unmatched
      a settled sale's reversal| present 2 500 -> unmatched; close; pay B 500; settle 1; refund 3 100 -> unmatched; FALSE; undo 2 500 -> REJECTED; pay A 100; undo 2 500 -> unmatched; refund 4 1 -> REJECTED
      """)
  void onlySettledSalesAndPostedHoldsMakeRoom(String rule, String script) throws IOException {
    play(script);
    assertThat(new Audit(issuing.ledger).unbacked()).as(rule).isEmpty();
  }

  @Test
  void theRecordsOfOneFileShareTheRoom() throws IOException {
    play("a 0100 700 -> 00");
    String other = " CARD=4111111111111129";
    RecordDraft[] records =
        Stream.of(
                "refund 3 400",
                "present 1 1000" + other,
                "refund 4 1100" + other,
                "present 2 700 id=a",
                "refund 5 201",
                "refund 6 200")
            .map(issuing::record)
            .toArray(RecordDraft[]::new);

    assertThat(Refunds.codes(Clearer.clear(issuing.ledger, issuing.file(records))))
        .containsExactly("ok", "ok", "ok", "ok", "acquirer_over_limit", "ok");
  }

  @ParameterizedTest(name = "after a pay-in of {0}")
  @CsvSource({"300, false", "299, true"})
  void unsettledSalesAreReadOnlyIfARefundMayDependOnThem(long paidIn, boolean areRead)
      throws IOException {
    play("a 0100 700 -> 00; present 1 700 id=a -> matched; pay A " + paidIn);
    List<String> read = new ArrayList<>();
    Ledger watched =
        new ForwardingLedger(issuing.ledger) {
          @Override
          public void transfersOf(String account, long fromNs, long toNs, Consumer<Settled> each) {
            read.add(account);
            super.transfersOf(account, fromNs, toNs, each);
          }
        };

    assertThat(Issuing.clear(watched, issuing.file(issuing.record("refund 2 300"))))
        .containsExactly("unmatched");
    assertThat(read.contains("pos:A:EUR")).isEqualTo(areRead);
  }

  @Test
  void aFalseSaleDoesNotFreeTheFundsBehindARefund() throws IOException {
    play("pay A 1000; refund 2 900 -> unmatched; FALSE");

    assertThatThrownBy(
            () ->
                new CardPayments(issuing.ledger)
                    .payOut(new Payment("A", "EUR", 101, "out"), "anna"))
        .hasMessageContaining("pay out at most 1.00");
  }
}
