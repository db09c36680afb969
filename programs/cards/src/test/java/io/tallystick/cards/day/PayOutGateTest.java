package io.tallystick.cards.day;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.cards.clearing.booking.Clearer;
import io.tallystick.cards.scheme.event.settlement.StateChange;
import io.tallystick.cards.scheme.file.Samples;
import io.tallystick.cards.scheme.table.TableName;
import io.tallystick.cards.scheme.window.Suspensions;
import io.tallystick.cards.settlement.bank.CardBank;
import io.tallystick.cards.settlement.closing.WindowClosing;
import io.tallystick.cards.settlement.closing.WindowRound;
import io.tallystick.nostro.payout.UnwrittenFiles;
import io.tallystick.nostro.simulator.BankDay;
import io.tallystick.program.ledger.Ledger;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What keeps a net from being paid out, and how it follows. */
class PayOutGateTest {
  @TempDir Path folder;
  private Defaults day;

  @BeforeEach
  void open() {
    day = new Defaults(folder);
  }

  /** In window 1, B owes A 1,000.00 EUR that it does not pay, and gets 900.00 USD. */
  private void holdTheEuros() {
    day.owe("B", "A", 1_000_00, "EUR");
    day.owe("C", "B", 900_00, "USD");
    day.payIn("C USD 900");
    assertThat(day.settle()).contains("EUR HELD", "USD SETTLED");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # two people's steps                                      | refusal        | closes
          member pay-in B EUR 999.99 --reference part               | member_overdue | false
          window carry 1                                            | member_overdue | false
          window carry 1                                            | member_overdue | true
          member pay-in NETWORK EUR 1000 --reference n; window cover 1 | member_owes | false
          """)
  void dollarsWaitForOverdueEurosAndThenFollow(String steps, String refusal, boolean closes)
      throws IOException {
    holdTheEuros();
    day.approved(steps);
    if (closes) {
      day.run("window close");
    }

    assertThat(day.serve()).noneMatch(event -> event.contains("-B"));
    assertThat(day.run("member pay-out B USD 1 --reference own")).contains(refusal);
    assertThat(day.now()).contains("900.00 USD is withheld from B");

    day.ledger.pass(Duration.ofDays(30));
    day.payIn("B EUR 1000");
    assertThat(day.serve()).containsOnlyOnce("out-1-B 90000");
    assertThat(day.serve()).isEmpty();
    assertThat(day.ledger.net("set:B:USD")).isZero();
  }

  @Test
  void aSuspendedMemberIsPaidOnceTwoPeopleHaveReinstatedIt() throws IOException {
    holdTheEuros();
    day.press("Suspend the member");
    long suspendedNs = day.ledger.newestNs();
    day.payIn("B EUR 1000");

    assertThat(day.serve()).containsExactly("out-1-A 100000");
    assertThat(day.run("member pay-out B USD 1 --reference own")).contains("member_suspended");
    assertThat(day.run("member suspend B --reason again")).contains("nothing changed");

    day.press("Reinstate the member");
    assertThat(day.serve()).containsExactly("out-1-B 90000");
    assertThat(Suspensions.at(day.ledger, List.of("A", "B"), suspendedNs)).containsExactly("B");
    assertThat(Suspensions.at(day.ledger, List.of("A", "B"), Ledger.NOW)).isEmpty();
  }

  @Test
  void aNetIsOverdueFromItsDeadlineEvenIfNobodyHasHeldItsWindow() {
    day.owe("B", "A", 1_000_00, "EUR");
    day.payIn("B USD 2");
    day.run("window close");
    assertThat(day.run("member pay-out B USD 1 --reference early")).startsWith("done");

    day.scheme.passTo(Instant.parse("2026-12-22T13:00:00Z"));
    day.payIn("B EUR 999");
    assertThat(day.run("member pay-out B USD 1 --reference late --further"))
        .contains("overdue with 1.00 EUR");
    day.payIn("B EUR 1");
    assertThat(day.run("member pay-out B EUR 1 --reference back")).contains("window_unfunded");
  }

  @Test
  void aManualPayOutTakesThePlaceOfWhatWasWithheld() throws IOException {
    day.payIn("B USD 5000");
    holdTheEuros();
    day.serve();
    day.payIn("B EUR 1000");

    assertThat(day.run("member pay-out B USD 600 --reference own")).startsWith("done");

    assertThat(day.serve()).containsExactly("out-1-A 100000", "out-1-B 30000");
    assertThat(day.ledger.net("set:B:USD")).isEqualTo(5_000_00);
  }

  @Test
  void aHeldWindowIsReportedOnceWhoeverHeldIt() {
    holdTheEuros();
    WindowRound round = new WindowRound(day.ledger, new WindowClosing(day.ledger));
    round.advance(day.scheme.clock.instant());

    assertThat(round.newlyHeld()).map(StateChange::currency).containsExactly("EUR");
    round.advance(day.scheme.clock.instant());
    assertThat(round.newlyHeld()).isEmpty();
  }

  /** B has paid the bank 1,000.00 EUR, of which A gets 750.00 and C 250.00. */
  private BankDay fundAtTheBank() throws IOException {
    Clearer.load(
        day.ledger,
        Map.of(
            TableName.NOSTROS,
            "EUR-1,EUR,settlement,DEUTDEFF,DE89370400440532013000,TALYDEFF,,,2026-12-21,0.00",
            TableName.SETTLEMENT_INSTRUCTIONS,
            "A,EUR,AAAAATWW,,AC-A\nB,EUR,BBBBATWW,,AC-B\nC,EUR,CCCCDEFF,,AC-C"));
    day.owe("B", "A", 750_00, "EUR");
    day.owe("B", "C", 250_00, "EUR");
    BankDay bank =
        new BankDay(
            day.ledger, new CardBank(), folder.resolve("bank"), Samples.DAY, day.scheme.clock);
    bank.receive("B", "EUR", 1_000_00, "B/window-1");
    bank.report();
    return bank;
  }

  private List<String> approveOrders() throws IOException {
    day.serve();
    day.ledger.approveAll();
    return day.serve();
  }

  @Test
  void creditorsShareWhatAChargeHasLeftAndARejectedShareStaysReserved() throws IOException {
    BankDay bank = fundAtTheBank();
    bank.charge("EUR", 25_00);
    bank.close();
    day.settle();

    assertThat(approveOrders()).containsExactly("out-1-A 73125", "out-1-C 24375");
    assertThat(day.now()).contains("The bank lacks 25.00 EUR for pay-outs");

    day.approved("bank order reject out-1-A");
    assertThat(approveOrders()).as("A's refund is not shared").isEmpty();

    day.press("Record a pay-in");
    assertThat(approveOrders()).containsExactly("out-1-2-A 1875", "out-1-2-C 625");
    assertThat(approveOrders()).isEmpty();
    assertThat(day.now()).doesNotContain("The bank lacks");
    assertThat(List.of(day.euros("set:A"), day.euros("set:C"))).containsExactly(731_25L, 0L);
  }

  @Test
  void theNetworkIsNotAskedForAShortfallThatOpenItemsExplain() throws IOException {
    BankDay bank = fundAtTheBank();
    bank.charge("EUR", 25_00);
    // A credit that names two members is an open item.
    bank.receive("B", "EUR", 25_00, "A/returned");
    bank.close();
    day.settle();
    approveOrders();

    assertThat(day.now())
        .contains("Open items hold 25.00 EUR of pay-outs")
        .doesNotContain("The bank lacks", "pay-in NETWORK");
  }

  @Test
  void theNetworkIsNotAskedForDrawnCollateralThatTheBankHasYetToTransfer() throws IOException {
    day.approved("member pay-in B EUR 300 --collateral --reference pledge");
    BankDay bank = fundAtTheBank();
    day.owe("B", "A", 300_00, "EUR");
    bank.charge("EUR", 25_00);
    bank.close();
    day.settle();
    day.press("Draw collateral");
    approveOrders();

    assertThat(day.now())
        .contains("Transfer 300.00 EUR of drawn collateral", "The bank lacks 25.00 EUR");
  }

  @Test
  void anOrderThatAChargeOvertakesIsWithdrawnAndPaidInParts() throws IOException {
    BankDay bank = fundAtTheBank();
    day.settle();
    day.serve();
    bank.charge("EUR", 25_00);
    bank.close();
    day.ledger.approveAll();

    assertThat(day.serve())
        .containsExactly("out-1-A 75000", "out-1-C nostro_short", "out-1-2-C waits");
    assertThat(approveOrders()).containsExactly("out-1-2-C 22500");
    day.payIn("NETWORK EUR 25");
    assertThat(approveOrders()).containsExactly("out-1-3-C 2500");
    assertThat(day.run("member pay-out C EUR 250 --reference out-1-C")).contains("order_withdrawn");
  }

  @Test
  void anApprovedOrderOutlastsALongSuspension() throws IOException {
    fundAtTheBank();
    day.settle();
    day.serve();
    day.ledger.approveAll();
    day.approved("member suspend C --reason audit");
    for (int days = 0; days < 10; days++) {
      assertThat(day.serve()).noneMatch(event -> event.endsWith("C 25000"));
      day.ledger.pass(Duration.ofDays(1));
      day.payIn("B USD 1");
    }

    day.approved("member reinstate C --reason passed");

    assertThat(approveOrders()).containsExactly("out-1-2-C 25000");
  }

  @ParameterizedTest
  @ValueSource(strings = {"declined", "expired", "withdrawn", "rejected"})
  void aNetWhosePayOutHasFailedIsNeverRequestedAgainAndKeepsATask(String end) throws IOException {
    fundAtTheBank();
    day.settle();
    day.serve();
    assertThat(day.now()).doesNotContain("is not paid out");
    day.ledger.approve(day.ledger.waiting().get(0));
    switch (end) {
      case "declined" -> day.ledger.declineAll();
      case "expired" -> day.ledger.expireAll();
      case "withdrawn" -> {
        day.run("bank order withdraw out-1-C");
        day.ledger.approveAll();
      }
      default -> {
        approveOrders();
        day.approved("bank order reject out-1-C");
      }
    }
    for (int days : List.of(0, 5, 60)) {
      day.ledger.pass(Duration.ofDays(days));
      day.serve();
      assertThat(day.ledger.waiting()).isEmpty();
      assertThat(day.now())
          .containsAnyOf("to C was not approved", "250.00 EUR is not paid out to C");
    }

    day.press("Pay out EUR to C");
    day.serve();

    assertThat(day.euros("set:C")).isZero();
    assertThat(day.now()).doesNotContain("is not paid out");
  }

  @Test
  void aManualPayOutCountsOnceAgainstAnUnpaidAndAWithheldNet() throws IOException {
    BankDay bank = fundAtTheBank();
    day.settle();
    day.serve();
    day.ledger.expireAll();
    day.approved("member suspend C --reason audit");
    day.owe("B", "C", 100_00, "EUR");
    bank.receive("B", "EUR", 100_00, "B/window-2");
    bank.report();
    day.settle();
    day.serve();
    day.approved("member reinstate C --reason passed");

    day.approved("member pay-out C EUR 250 --reference manual");
    day.serve();

    assertThat(day.euros("set:C")).isEqualTo(100_00);
    assertThat(day.now()).contains("100.00 EUR is not paid out to C");
  }

  @Test
  void aManualPayOutTakesThePlaceOfANetWhoseRequestHasExpired() throws IOException {
    fundAtTheBank();
    day.settle();
    day.serve();
    day.ledger.expireAll();

    day.approved("member pay-out C EUR 200 --reference manual");
    day.serve();
    day.payIn("C EUR 300");

    assertThat(day.now())
        .contains("50.00 EUR is not paid out to C", "to A was not approved")
        .doesNotContain("out-1-C", "250.00 EUR is not");
    assertThat(day.run("member pay-out C EUR 250 --reference out-1-C --again"))
        .contains("order_withdrawn");
    assertThat(day.euros("set:C")).isEqualTo(350_00);
  }

  @ParameterizedTest(name = "a server runs before the withdrawal: {0}")
  @ValueSource(booleans = {true, false})
  void aLaterNetIsPaidAfterAnOrderThatAManualPayOutOvertookIsWithdrawn(boolean isServed)
      throws IOException {
    BankDay bank = fundAtTheBank();
    day.settle();
    day.serve();
    assertThat(day.run("member pay-out C EUR 250 --reference manual"))
        .contains("possible_duplicate", "out-1-C");
    day.run("member pay-out C EUR 250 --reference manual --further");
    day.ledger.approve(day.ledger.waiting().get(2));
    if (isServed) {
      day.serve();
    } else {
      day.run("member pay-out C EUR 250 --reference manual");
    }
    assertThat(day.euros("set:C")).isZero();
    day.owe("B", "C", 100_00, "EUR");
    bank.receive("B", "EUR", 100_00, "B/window-2");
    bank.report();
    day.settle();
    if (isServed) {
      day.serve();
    }
    assertThat(day.euros("set:C")).isEqualTo(100_00);

    day.run("bank order withdraw out-1-C");
    day.serve();

    assertThat(approveOrders()).containsExactly("out-1-A 75000", "out-2-C 10000");
  }

  @Test
  void theServerWritesTheAdviceOfAManualPayOutWhoseCommandDied() throws IOException {
    day.payIn("A USD 100");
    day.ledger.loseAnswerAfter(0);
    day.run("member pay-out A USD 40 --reference own");
    assertThat(day.ledger.net("set:A:USD")).isEqualTo(60_00);

    day.ledger.pass(UnwrittenFiles.BOOKERS_TIME);

    assertThat(day.serve()).containsExactly("own 4000");
    assertThat(day.serve()).isEmpty();
    assertThat(day.ledger.net("set:A:USD")).isEqualTo(60_00);
  }
}
