package io.tallystick.cards.clearing.refund;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tallystick.cards.authorisation.link.Issuing;
import io.tallystick.cards.clearing.booking.Clearer;
import io.tallystick.cards.clearing.dispute.Disputes;
import io.tallystick.cards.scheme.file.Kind;
import io.tallystick.cards.scheme.ledger.Code;
import io.tallystick.cards.scheme.table.TableName;
import io.tallystick.cards.settlement.payment.CardPayments;
import io.tallystick.cards.settlement.payment.CardPayments.Payment;
import io.tallystick.client.RowResult;
import io.tallystick.program.ledger.ForwardingLedger;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Lookup;
import io.tallystick.program.ledger.Movement;
import io.tallystick.program.ledger.PaymentOutcome;
import io.tallystick.program.ledger.Posting;
import io.tallystick.program.ledger.Settled;
import io.tallystick.protocol.Id;
import java.io.IOException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * A script has files of A as in {@link Refunds}, {@code C: FILE}, {@code dispute SENDER RECORD},
 * {@code stop AMOUNT}, {@code pay AMOUNT} and {@code days N}.
 */
class RefundRulesTest {
  private final Refunds scheme = new Refunds();
  private final Map<byte[], String> results = new LinkedHashMap<>();

  private void play(String script) {
    for (String step : script.split(" *, *", -1)) {
      String[] words = step.split(" ", 2);
      switch (words[0]) {
        case "stop" -> scheme.stopAt(Long.parseLong(words[1]));
        case "pay" -> scheme.payIn(Long.parseLong(words[1]));
        case "days" -> scheme.ledger.pass(Duration.ofDays(Long.parseLong(words[1])));
        case "dispute" -> clear(scheme.dispute(words[1].substring(0, 1), words[1].substring(1)));
        case "C:" -> clear(scheme.file("C", words[1]));
        default -> clear(scheme.file("A", step));
      }
    }
  }

  private void clear(byte[] file) {
    results.put(file, Clearer.clear(scheme.ledger, file));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      textBlock =
          """
      # script; result of each record; A's position
      sale 1 1000, refund 2 1000 of=1; ok ok; 10
      sale 1 1000 + refund 2 99900000 of=1; ok amount_exceeds_original; 1000
      refund 2 1001 of=1 + refund 3 1000 of=1 + sale 1 1000; amount_exceeds_original ok ok; 10
      sale 1 1000, refund 2 600 of=1, refund 3 401 of=1 + refund 4 400 of=1, refund 5 1 of=1; ok ok amount_exceeds_original ok amount_exceeds_original; 10
      cash 1 1000, refund 2 1001 of=1; ok amount_exceeds_original; 1000
      sale 1 1000, refund 2 500 of=1 + refund 2 500 of=1 + refund 1 500 of=1, refund 3 500 of=1; ok ok arn_duplicate arn_duplicate ok; 10
      sale 1 1000, refund 2 1000 of=1, refund 2 1000 reversed, refund 3 1000 of=1 + refund 4 1 of=1; ok ok ok ok amount_exceeds_original; 10
      sale 1 1000, refund 2 500 of=1 + refund 3 500 of=1, refund 7 500 of=2 reversed + refund 2 500 reversed, refund 4 501 of=1; ok ok ok ok arn_duplicate amount_exceeds_original; 505
      sale 1 1000, sale 1 1000 reversed, refund 2 1 of=1; ok ok reversed_before; 0
      sale 1 1000, refund 2 1 of=1 in=USD; ok original_differs; 1000
      refund 1 1000, refund 2 1 of=1; ok original_differs; -990
      C: sale 9001 1000, refund 2 1 of=9001 + refund 3 1 of=9002; ok original_not_found original_not_found; 0
      # The reversal of a refund may repeat the sale that the refund names.
      sale 1 1000, refund 2 1000 of=1, refund 2 1000 of=1 reversed, refund 3 1000 of=1; ok ok ok ok; 10
      sale 1 1000 + refund 2 500 of=1 + refund 3 500 + refund 2 500 of=3 reversed, refund 3 500 reversed; ok ok ok ok ok; 1000
      sale 1 1000 + sale 2 1000, sale 2 1000 of=1 reversed, sale 1 1000 reversed; ok ok ok arn_duplicate; 1000
      # Only final chargebacks lower what can be refunded.
      sale 1 1000, dispute B 1 c chargeback 600, dispute A 1 c acceptance 600, refund 2 401 of=1 + refund 3 400 of=1; ok ok ok amount_exceeds_original ok; 4
      sale 1 1000, dispute B 1 c chargeback 600, days 46, refund 2 401 of=1; ok ok amount_exceeds_original; 400
      sale 1 1000, dispute B 1 c chargeback 600, refund 2 1000 of=1; ok ok ok; -590
      sale 1 1000, dispute B 1 c chargeback 600, dispute A 1 c representment 500, refund 2 901 of=1 + refund 3 900 of=1; ok ok ok amount_exceeds_original ok; 9
      sale 1 1000, dispute B 1 c chargeback 600, dispute B 1 c acceptance 600, refund 2 1000 of=1; ok ok ok ok; 10
      # A sale from before the scheme sets no limit.
      refund 2 1000 of=1; ok; -990

      stop 990, refund 1 1000 + refund 2 1; ok acquirer_over_limit; -990
      stop 989, refund 1 1000, pay 1, refund 1 1000; acquirer_over_limit ok; -990
      stop 0, sale 1 990 + refund 2 1000 + refund 3 1 of=1; ok ok acquirer_over_limit; 0
      stop 0, sale 1 1000, sale 1 1000 + refund 2 2000; ok arn_duplicate acquirer_over_limit; 1000
      stop 0, refund 1 1000 in=USD; ok; 0
      refund 1 1000, stop 0, sale 2 100 + refund 1 1000 reversed; ok ok ok; 100

      refund 1 1000, days 30, refund 1 1000 reversed; ok ok; 0
      refund 1 1000, days 31, refund 1 1000 reversed; ok too_late; -990
      sale 1 1000, days 31, sale 1 1000 reversed; ok ok; 0
      sale 1 1000, refund 2 1000 of=1 card=4111110000000013; ok original_differs; 1000
      # A sale that has made room for a refund cannot be reversed without funds.
      stop 100, sale 1 1000 + refund 2 1000 + sale 1 1000 reversed; ok ok acquirer_over_limit; 10
      stop 100, cash 1 1000, refund 2 1000, cash 1 1000 reversed; ok ok acquirer_over_limit; 10
      stop 100, sale 1 1000 + refund 2 1000, pay 889, sale 1 1000 reversed, pay 1, sale 1 1000 reversed; ok ok acquirer_over_limit ok; -990
      stop 0, sale 1 990 + sale 2 990 + refund 3 1000, sale 1 990 reversed + sale 2 990 reversed; ok ok ok ok acquirer_over_limit; 0
      stop 0, sale 1 1000 + sale 1 1000 reversed + sale 1 1000 reversed; ok ok arn_duplicate; 0
      sale 1 1000, refund 2 1 of=1, sale 1 1000 reversed; ok ok refunded_before; 999
      sale 1 1000 + refund 2 1000 of=1 + sale 1 1000 reversed; ok ok refunded_before; 10
      stop 0, sale 1 1000 + refund 2 1000 of=1, sale 1 1000 reversed + refund 2 1000 reversed; ok ok ok ok; 0
      stop 0, sale 1 1000, dispute B 1 c chargeback 1000, sale 1 1000 reversed; ok ok disputed; 0

      refund 1 1000, dispute B 1 c chargeback 1000; ok kind_not_disputable; -990
      refund 1 1000 + refund 1 1000 reversed, dispute B 1 c chargeback 1000; ok ok ok; -990
      refund 1 1000 + refund 1 1000 reversed, dispute B 1 c chargeback 600, dispute B 1 d chargeback 401; ok ok ok amount_exceeds_original; -594
      refund 1 1000 + refund 1 1000 reversed, dispute B 1 c chargeback 1000, dispute A 1 c representment 1000; ok ok ok ok; 0
      refund 1 1000 + refund 1 1000 reversed, dispute A 1 c chargeback 1000; ok ok stage_out_of_order; 0
      refund 1 1000, days 30, refund 1 1000 reversed, days 120, dispute B 1 c chargeback 1000; ok ok ok; -990
      refund 1 1000 + refund 1 1000 reversed, days 121, dispute B 1 c chargeback 1000; ok ok too_late; 0
      """)
  void whatRefundsMayDoAndRepeatsChangeNothing(String script, String codes, long position) {
    play(script);

    assertThat(results.values().stream().flatMap(result -> Refunds.codes(result).stream()))
        .containsExactly(codes.split(" "));
    assertThat(scheme.position("A")).isEqualTo(position);

    play("pay 100000000, days 40");
    int transfers = scheme.ledger.size();
    results.forEach(
        (file, result) -> assertThat(Clearer.clear(scheme.ledger, file)).isEqualTo(result));
    assertThat(scheme.ledger.size()).isEqualTo(transfers);
  }

  @Test
  void aPayInThatBacksARefundIsNotPaidOut() {
    play("stop 100, pay 1000, refund 1 1000");
    CardPayments payments = new CardPayments(scheme.ledger);
    Payment allowed = new Payment("A", "EUR", 110, "out");

    assertThatThrownBy(() -> payments.payOut(new Payment("A", "EUR", 111, "out"), "anna"))
        .hasMessageContaining(
            "A would owe 1.01 EUR more than its funds, and its stop_at is 1.00: pay out at most 1.10");
    assertThat(payments.payOut(allowed, "anna")).isEqualTo(PaymentOutcome.DONE);
    assertThat(payments.payOut(allowed, "anna")).isEqualTo(PaymentOutcome.DONE_BEFORE);
    assertThat(scheme.clear("refund 2 1")).containsExactly("acquirer_over_limit");
  }

  @ParameterizedTest
  @CsvSource({
    "present 2 25, air, iss:B:EUR, 15",
    "refund 2 25, iss:B:EUR, air, 9005",
    "undo 1 10, iss:B:EUR, air, 9005"
  })
  void aRecordThatItsCardCannotTakeIsReportedOnEveryRun(
      String record, String debit, String credit, long left) {
    try (Issuing issuing = new Issuing()) {
      Issuing.clear(issuing.ledger, issuing.file(issuing.record("present 1 10")));
      issuing.ledger.submitForeign(1, new Movement(debit, credit, Long.MAX_VALUE - left, "EUR"));
      byte[] file = issuing.file(issuing.record(record));

      assertThat(Issuing.clear(issuing.ledger, file)).containsExactly("unbooked");
      assertThat(Issuing.clear(issuing.ledger, file)).containsExactly("unbooked");
      assertThat(issuing.card()).isEqualTo("8990 0 0");
    }
  }

  /** A ledger on which another program acts just before the first request with a code. */
  private Ledger overtakenAt(int code, Runnable other) {
    AtomicBoolean isFirst = new AtomicBoolean(true);
    return new ForwardingLedger(scheme.ledger) {
      @Override
      public CompletableFuture<List<RowResult>> submit(List<Posting> rows) {
        if (rows.stream().anyMatch(row -> row.code() == code) && isFirst.getAndSet(false)) {
          other.run();
        }
        return super.submit(rows);
      }
    };
  }

  @Test
  void aPayOutAndARefundAtTheSameMomentDoNotUseTheSameFunds() {
    play("stop 0, pay 990");
    Payment all = new Payment("A", "EUR", 990, "out");
    Ledger paidOut =
        overtakenAt(Kind.REFUND.code(), () -> new CardPayments(scheme.ledger).payOut(all, "anna"));
    assertThat(Refunds.codes(Clearer.clear(paidOut, scheme.file("A", "refund 1 1000"))))
        .containsExactly("acquirer_over_limit");

    play("pay 990");
    CardPayments refunded =
        new CardPayments(overtakenAt(Code.PAY_OUT, () -> play("refund 1 1000")));
    assertThatThrownBy(() -> refunded.payOut(new Payment("A", "EUR", 990, "again"), "anna"))
        .hasMessageContaining("pay out at most 0.00");
    assertThat(scheme.ledger.net("set:A:EUR")).isEqualTo(990);
  }

  @Test
  void aRejectionNamesTheRemedy() {
    play("stop 100, refund 1 1000");

    assertThat(results.values())
        .singleElement()
        .asString()
        .contains("would be 990 minor units, and its stop_at is 100: pay in 890");
  }

  @Test
  void theChargebackOfAReversalRepaysWhatTheCardHasSpent() throws IOException {
    try (Issuing issuing = new Issuing()) {
      Clearer.load(issuing.ledger, Map.of(TableName.REASONS, Disputes.REASONS));
      issuing.play(
          """
          present 1 1000 -> unmatched; card 8000 0 0
          refund 2 1000 ORIGINAL_ARN=%s -> unmatched; card 9000 0 0
          present 3 9000 -> unmatched; undo 2 1000 -> unmatched; card 0 0 1000
          """
              .formatted(Disputes.arn(1)));

      Clearer.clear(
          issuing.ledger,
          Disputes.file("B", 1, "", List.of(Disputes.record("2 c chargeback 1000"))));

      assertThat(issuing.card()).isEqualTo("0 0 0");
    }
  }

  @Test
  void aFullPositionRejectsOneRefundAndClearsTheOthers() {
    Movement huge = new Movement("air", "pos:B:EUR", Long.MAX_VALUE - 2_000, "EUR");
    scheme.ledger.submitForeign(1, huge);

    assertThat(scheme.clear("refund 1 5000 of=8 + refund 2 100 of=8"))
        .containsExactly("account_full", "ok");
  }

  @Test
  void requestsDoNotGrowWithTheRefundsOfASale() {
    scheme.stopAt(0);
    String refunds =
        IntStream.rangeClosed(2, 2_001)
            .mapToObj(number -> "refund " + number + " 1 of=1")
            .collect(Collectors.joining("+"));
    AtomicInteger requests = new AtomicInteger();
    Ledger counted =
        new ForwardingLedger(scheme.ledger) {
          @Override
          public CompletableFuture<List<RowResult>> submit(List<Posting> rows) {
            requests.incrementAndGet();
            return super.submit(rows);
          }

          @Override
          public List<Lookup> findAll(List<Id> ids) {
            requests.incrementAndGet();
            return super.findAll(ids);
          }

          @Override
          public Optional<Settled> find(Id id) {
            requests.incrementAndGet();
            return super.find(id);
          }
        };

    String result = Clearer.clear(counted, scheme.file("A", "sale 1 1999 +" + refunds));

    assertThat(Refunds.codes(result)).filteredOn("ok"::equals).hasSize(2_000);
    assertThat(requests).hasValueLessThan(100);
  }
}
