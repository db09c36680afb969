package io.tallystick.fx.app.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A has paid C 1,250 dollars for the trade T1. Its rebooking, T3, costs 1,260. */
class RebookedTradeTest extends PayingDesk {
  private static final String RECALL = "bank order recall C/USD/T1-1-C";
  private static final String RECALL_NEEDED = "recall_needed C/USD/T1-1-C";
  private static final String HELD = "possibly_rebooked C/T3-1 USD";
  private static final String SET_OFF = "fixing set-off C/T3-1 C/T1-2";

  @BeforeEach
  void payTheFirstTrade() throws IOException {
    confirmed("C", "T1", 1000);
    assertThat(pay()).containsExactly(FIRST);
  }

  private void rebook() throws IOException {
    confirmed("C", "T2", 1000, "cancel,T1");
    confirmed("C", "T3", 1008);
    assertThat(pay()).containsExactly(FIRST);
    assertThat(tasks()).containsExactlyInAnyOrder(RECALL_NEEDED, HELD);
  }

  @Test
  void oneBanksRequestHoldsTheNewPayableAndNoOther() throws IOException {
    theirs("C", "T2", 1000, "cancel,T1");
    confirmed("C", "T3", 1008);
    confirmed("C", "T4", 400);

    assertThat(pay()).containsExactly(FIRST, "C/USD/T4-1-C 500");
    assertThat(tasks()).containsExactlyInAnyOrder("change_requested A/T1", HELD);
  }

  @Test
  void theNewTradeIsPaidOnceTheRecalledOrderIsBack() throws IOException {
    rebook();
    request(RECALL);
    assertThat(refused(SET_OFF)).contains("recall_open");
    assertThat(pay()).containsExactly(FIRST);
    assertThat(tasks()).containsExactly(HELD);

    approved("bank order reject T1-1-C");

    assertThat(pay()).containsExactly(FIRST, "C/USD/T3-1-C 1260");
    assertThat(tasks()).isEmpty();
    assertThat(json("risk show C").get("exposure").asLong()).isEqualTo(1260_00);
  }

  @Test
  void aDebitAfterTheCancellationHoldsTheNewTradeAndNoOther() throws IOException {
    rebook();
    approved(RECALL);
    pay();
    answerRecall("CNCL");
    entry("USD", "D", 1250, orders().get(0).name().instruction());
    confirmed("C", "T4", 400);

    assertThat(pay()).containsExactly(FIRST, "C/USD/T4-1-C 500");
    assertThat(tasks()).containsExactly("debit_unapplied C/T3-1 USD");
    assertThat(json("risk show C").get("exposure").asLong()).isEqualTo(1250_00 + 500_00);
    approved("bank order confirm C/USD/T1-1-C");
    assertThat(pay()).hasSize(2);
    assertThat(tasks()).containsExactly(HELD);
    approved(SET_OFF);
    assertThat(pay()).last().isEqualTo("C/USD/T3-1-C 10");
  }

  @Test
  void theApproverOfAnotherPaymentReadsOfTheRefund() throws IOException {
    rebook();
    confirmed("C", "T4", 500);
    round();
    assertThat(requests()).contains("Warning: C has yet to refund USD 1,250.00");
  }

  @Test
  void aRunWhoseOrdersHaveEndedPostponesNoOther() throws IOException {
    confirmed("C", "T2", 400);
    round();
    confirmed("C", "T3", 400, "cancel,T2");
    confirmed("C", "T4", 200);
    round();
    assertThat(tasks()).containsExactly("awaiting_approval C/T4-1 USD");
    assertThat(pay()).containsExactly(FIRST, "C/USD/T4-1-C 250");
  }

  @Test
  void aRecallThatBringsNothingReopensItsTask() throws IOException {
    rebook();
    entry("USD", "D", 1250, orders().get(0).name().instruction());
    approved(RECALL);
    assertThat(tasks()).containsExactly(HELD);

    approved("bank order confirm T1-1-C");

    assertThat(tasks()).containsExactlyInAnyOrder(RECALL_NEEDED, HELD);
    approved(SET_OFF);
  }

  @Test
  void afterASetOffOnlyTheRestIsPaidUntilTheMoneyComesBack() throws IOException {
    rebook();

    approved(SET_OFF);

    assertThat(pay()).containsExactly(FIRST, "C/USD/T3-1-C 10");
    assertThat(tasks()).isEmpty();
    assertThat(json("risk show C").get("exposure").asLong()).isEqualTo(1260_00);

    approved("bank order reject T1-1-C");
    assertThat(tasks()).containsExactly("order_ended C/T3-1 USD");
    request("fixing pay C/T3-1 USD");
    assertThat(pay()).last().isEqualTo("C/USD/T3-1.2-C 1250");
  }

  @Test
  void aSetOffOutlastsTheRetirementOfItsTrades() throws IOException {
    rebook();
    approved(SET_OFF);
    pay();
    receive("C", "EUR", 1008, "XT3");

    at(DAY.plusDays(12), "08:00");

    assertThat(pay()).hasSize(2);
    assertThat(legs()).isEmpty();
  }

  @Test
  void twoPeopleReleaseAFurtherTrade() throws IOException {
    rebook();

    request("fixing release C/T3-1");

    assertThat(requests())
        .contains("Warning: this may repeat our payment for the changed trade C/T1-1");
    pay();
    assertThat(pay()).containsExactly(FIRST, "C/USD/T3-1-C 1260");
    assertThat(tasks()).containsExactly(RECALL_NEEDED);
  }
}
