package io.tallystick.fx.app.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.program.memory.InMemoryLedger;
import java.io.IOException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A has two trades with B in one net, of 1,000 and 400 euros. */
class DisputedNetTest extends PayingDesk {
  @BeforeEach
  void fixTheNet() throws IOException {
    confirmed("B", "T1", 1000);
    confirmed("B", "T2", 400);
    at(DAY, "10:01");
    ok("fixing run");
  }

  @ParameterizedTest
  @CsvSource({
    "before the request, true",
    "before the approval, false",
    "after the approval, false"
  })
  void anAgreementCoversOnlyTheAdvicesThatItsApproverSaw(String advised, boolean isPaid)
      throws IOException {
    InMemoryLedger.Request agreement = null;
    if (!advised.equals("before the request")) {
      agreement = request("fixing agree " + NET);
    }
    if (advised.equals("after the approval")) {
      ledger.approve(agreement);
    }
    advice("ADV1", "", 1000, -1250);
    if (agreement == null) {
      request("fixing agree " + NET);
    }
    ledger.approveAll();

    assertThat(pay()).hasSize(isPaid ? 1 : 0);
    assertThat(tasks().contains("net_differs " + NET)).isEqualTo(!isPaid);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void theHoldEndsWithANewAgreementOrWithTheAdvice(boolean isCancelled) throws IOException {
    approved("fixing agree " + NET);
    advice("ADV1", "", 1000, -1250);

    if (isCancelled) {
      advice("ADV2", "ADV1", 1000, -1250);
    } else {
      approved("fixing agree " + NET);
    }

    assertThat(pay()).containsExactly("B/USD/N270113-1-B 1750");
  }

  @Test
  void aDisputedTradeLeavesItsNetAndTheRestIsPaid() throws IOException {
    theirs("B", "T3", 404, "amend,T2");
    advice("ADV1", "", 1000, -1250);
    assertThat(ok("fixing run")).contains("fx trade route A/T2 gross");

    approved("trade route A/T2 gross");

    assertThat(pay()).containsExactly("B/USD/N270113-2-B 1250");
    assertThat(tasks())
        .containsExactlyInAnyOrder("change_requested A/T2", "fixing_held B/T2-1 USD");
    assertThat(messages("B"))
        .containsPattern(":21:T2 :22A:AMND [^}]* :33B:USD500,00 :57A:/2B BBBBDEFF");
    ours("B", "T3", 404, "amend,T2");
    assertThat(pay()).contains("B/USD/T2-2-B 505");
  }

  @Test
  void aNetWithAnOrderKeepsItsTrades() throws IOException {
    advice("ADV1", "", 1400, -1750);
    round();
    ledger.approveAll();
    InMemoryLedger.Request route = request("trade route A/T2 gross");
    assertThat(round()).hasSize(1);

    assertThat(ledger.approve(route)).isNotEqualTo("created");

    assertThat(refused("trade route A/T2 gross")).contains("trade_ordered");
    assertThat(pay()).hasSize(1);
  }

  @Test
  void aTradeReturnsToItsNetsWhileItHasNoOrder() throws IOException {
    approved("trade route A/T2 gross");
    ok("fixing run");

    approved("trade route A/T2 here");
    ok("fixing run");

    assertThat(legs()).contains("B/T2-1 USD -500 void", "B/N270113-3 USD -500 fixing_unagreed");
  }

  @Test
  void aRebookedTradeHoldsALargerNetToo() throws IOException {
    advice("ADV1", "", 1400, -1750);
    receive("B", "EUR", 1400, "ADV1");
    assertThat(pay()).hasSize(1);

    ours("B", "T3", 400, "cancel,T2");
    confirmed("B", "T4", 404);
    confirmed("B", "T5", 200);
    ok("fixing run");
    advice("ADV2", "", 604, -755);

    assertThat(pay()).hasSize(1);
    assertThat(tasks()).contains("possibly_rebooked B/N270113-2 USD");
  }

  @Test
  void aRebookedTradeOfAPaidNetWaitsUntilItsMoneyIsBack() throws IOException {
    advice("ADV1", "", 1400, -1750);
    receive("B", "EUR", 1400, "ADV1");
    assertThat(pay()).hasSize(1);

    ours("B", "T3", 400, "cancel,T2");
    confirmed("B", "T4", 404);
    ok("fixing run");
    advice("ADV2", "", 404, -505);
    assertThat(pay()).hasSize(1);
    assertThat(tasks()).contains("possibly_rebooked B/N270113-2 USD");

    theirs("B", "T3", 400, "cancel,T2");
    ok("fixing run");
    advice("ADV3", "", -400, 500);
    assertThat(pay()).noneMatch(order -> order.contains("N270113-2"));

    receive("B", "USD", 500, "ADV3");
    assertThat(pay()).contains("B/USD/N270113-2-B 505");
  }
}
