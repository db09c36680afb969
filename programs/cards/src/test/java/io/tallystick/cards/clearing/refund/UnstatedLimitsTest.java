package io.tallystick.cards.clearing.refund;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tallystick.cards.clearing.booking.Clearer;
import io.tallystick.cards.scheme.file.Field;
import io.tallystick.cards.scheme.file.Samples;
import io.tallystick.cards.scheme.ledger.Code;
import io.tallystick.cards.scheme.table.TableName;
import io.tallystick.cards.scheme.table.TableSamples;
import io.tallystick.cards.settlement.payment.CardPayments;
import io.tallystick.cards.settlement.payment.CardPayments.Payment;
import io.tallystick.nostro.table.Nostro;
import io.tallystick.program.ledger.PaymentOutcome;
import io.tallystick.program.memory.InMemoryLedger;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Pay-outs of a stored scheme without limits, in which A and B have each paid in 1,000. */
class UnstatedLimitsTest {
  private final InMemoryLedger ledger = InMemoryLedger.signed(Code::isOurs);
  private final CardPayments payments = new CardPayments(ledger);

  @BeforeEach
  void store() {
    Clearer.loadUnchecked(
        ledger,
        Map.of(
            TableName.MEMBERS, TableSamples.MEMBERS,
            TableName.BINS, TableSamples.BINS,
            TableName.INTERCHANGE, ",,,,,,,0,0,,"));
    for (String member : List.of("A", "B")) {
      payments.payIn(new Payment(member, "EUR", 1_000, "in"), Nostro.Use.SETTLEMENT, "anna");
    }
    ledger.approveAll();
  }

  private void clear(String kind, String amount) {
    byte[] file = Samples.file("A", 1, List.of(Samples.sale(1, amount).set(Field.KIND, kind)));
    assertThat(Refunds.codes(Clearer.clear(ledger, file))).containsExactly("ok");
  }

  @Test
  void theFundsBehindARefundStay() {
    clear("refund", "700");

    assertThatThrownBy(() -> payments.payOut(new Payment("A", "EUR", 301, "out"), "anna"))
        .hasMessageContaining("pay out at most 3.00");
    assertThat(payments.payOut(new Payment("A", "EUR", 300, "out"), "anna"))
        .isEqualTo(PaymentOutcome.DONE);
  }

  @Test
  void anIssuersOpenWindowStopsNoPayOut() {
    clear("sale", "700");

    assertThat(payments.payOut(new Payment("B", "EUR", 1_000, "out"), "anna"))
        .isEqualTo(PaymentOutcome.DONE);
  }
}
