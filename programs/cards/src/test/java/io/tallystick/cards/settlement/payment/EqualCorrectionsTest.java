package io.tallystick.cards.settlement.payment;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.cards.clearing.booking.Clearer;
import io.tallystick.cards.scheme.ledger.Code;
import io.tallystick.cards.settlement.payment.CardPayments.Payment;
import io.tallystick.program.memory.InMemoryLedger;
import java.util.List;
import org.junit.jupiter.api.Test;

class EqualCorrectionsTest {
  private final InMemoryLedger ledger = InMemoryLedger.signed(Code::isOurs);

  private void correct(long amount, String credited, String reference) {
    new CardPayments(ledger).correct(new Payment("A", "EUR", amount, reference), credited, "anna");
  }

  private List<Boolean> warnings() {
    return ledger.waiting().stream()
        .map(one -> one.rows().stream().anyMatch(row -> row.note().contains("Possible duplicate")))
        .toList();
  }

  @Test
  void theApproverIsWarnedOfAnEqualCorrectionUnderAnotherReference() {
    Clearer.load(ledger);
    correct(10, "B", "first");
    correct(10, "B", "second");
    correct(10, "C", "other-member");
    correct(11, "B", "other-amount");
    correct(10, "B", "first");
    correct(10, "B", "second");
    assertThat(warnings()).containsExactly(false, true, false, false);

    ledger.approveAll();
    correct(11, "B", "after-booking");
    assertThat(warnings()).containsExactly(true);
  }
}
