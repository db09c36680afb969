package io.tallystick.fx.club.desk;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.fx.club.report.NextSteps;
import io.tallystick.fx.trades.ledger.Accounts;
import io.tallystick.fx.trades.ledger.Ids;
import io.tallystick.fx.trades.report.Amounts;
import io.tallystick.program.ledger.Codes;
import io.tallystick.program.ledger.Movement;
import io.tallystick.program.ledger.Posting;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * D has bought 100 euros from A and B, and paid 20 of the 110 dollars. A trade of C still waits,
 * and no close is recorded.
 */
class ShortBeforeCloseTest extends DeskCase {
  private int payOuts;

  @BeforeEach
  void settleOnAShortLimit() {
    open("A: all 0", "B: all 0", "C: all 0", "D: USD 20000, all 90000");
    capture(
        "D/1 buys EUR 6000 from A for USD 6600",
        "D/2 buys EUR 4000 from B for USD 4400",
        "C/3 buys JPY 9000 from B for EUR 5500");
    payIn("A", "EUR", 6_000);
    payIn("B", "EUR", 4_000);
    payIn("D", "USD", 2_000);
    settleDay();
    assertThat(desk.settle().settled()).hasSize(2);
  }

  private String payOut(String bank, String currency, long amount) {
    payOuts++;
    return outcome(() -> desk.payOut(Samples.payment(bank, currency, amount, "o" + payOuts)));
  }

  private List<String> defaulters() {
    NextSteps next = new NextSteps(new Amounts(Samples.SCALES), List::of);
    return desk.defaults().status().defaulters().stream()
        .map(bank -> next.title(bank) + ": " + String.join(" ", next.of(bank).get(0).words()))
        .toList();
  }

  @Test
  void noBankTakesMoreThanItsShareAndLaterFundsAccountForWhatItTook() {
    assertThat(payOut("A", "USD", 1_201)).isEqualTo("nostro_short");
    assertThat(payOut("A", "USD", 1_200)).isEqualTo("DONE");
    assertThat(payOut("A", "USD", 1)).isEqualTo("nostro_short");

    payIn("D", "USD", 1_000);
    desk.closeDay(Samples.VALUE_DATE);
    assertThat(payOut("A", "USD", 601)).isEqualTo("nostro_short");
    assertThat(payOut("A", "USD", 600)).isEqualTo("DONE");
    assertThat(payOut("B", "USD", 1_200)).isEqualTo("DONE");
  }

  @Test
  void aShortBankThatIsNotOverdueIsPaidWithinTheRiskTests() {
    desk.cancel(id("C/3"));
    assertThat(defaulters()).isEmpty();
    assertThat(payOut("D", "EUR", 2_000)).isEqualTo("account_value");
    assertThat(payOut("D", "EUR", 100)).isEqualTo("DONE");
  }

  @ParameterizedTest
  @CsvSource({"the date has passed", "a pay-in is reversed"})
  void anOverdueBankIsListedAndPaidNothingUntilItHasPaid(String cause) {
    if (cause.equals("the date has passed")) {
      now = now.plus(Duration.ofDays(1));
    } else {
      reverse("D", 100);
    }
    assertThat(defaulters())
        .singleElement()
        .asString()
        .matches("D is short of USD 9[01].00, which is overdue: default suspend D");
    assertThat(payOut("D", "EUR", 100)).isEqualTo("bank_short");

    payIn("D", "USD", 9_100);
    assertThat(defaulters()).isEmpty();
    assertThat(payOut("D", "EUR", 10_000)).isEqualTo("DONE");
  }

  @Test
  void aBankWithoutTradesOrLimitsIsListedOnceAPayInThatItSpentIsReversed() {
    reverse("C", 500);
    assertThat(defaulters())
        .containsExactly("C is short of USD 5.00, which is overdue: default suspend C");
  }

  private void reverse(String bank, long cents) {
    ledger.open(List.of(Accounts.debtDraft(bank, "USD")));
    Movement reversal =
        new Movement(Accounts.debt(bank, "USD"), Accounts.bank(bank, "USD"), cents, "USD");
    ledger.submit(List.of(Posting.of(new Ids().of("reversal"), Codes.BANK_DEBT, reversal))).join();
  }
}
