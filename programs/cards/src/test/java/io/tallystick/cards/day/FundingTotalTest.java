package io.tallystick.cards.day;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.cards.scheme.event.settlement.WindowState;
import io.tallystick.cards.scheme.ledger.Accounts;
import io.tallystick.cards.scheme.ledger.Ids;
import io.tallystick.cards.scheme.table.MemberAccounts;
import io.tallystick.program.ledger.AccountDraft;
import io.tallystick.program.ledger.Codes;
import io.tallystick.program.ledger.Movement;
import io.tallystick.program.ledger.Posting;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A task and a funding notice state the pay-in that ends them. */
class FundingTotalTest {
  @TempDir Path folder;
  private Defaults day;

  @BeforeEach
  void openTheScheme() {
    day = new Defaults(folder);
  }

  private void hold(String debtor, long euros) {
    day.owe(debtor, "A", euros * 100, "EUR");
    day.settle();
  }

  private void makeDebt(String member, long euros) {
    AccountDraft debt = MemberAccounts.debt(member, "EUR");
    day.ledger.open(List.of(debt));
    Movement lost = new Movement(debt.name(), Accounts.outside(member, "EUR"), euros * 100, "EUR");
    day.ledger.submit(List.of(Posting.of(new Ids().of("lost"), Codes.BANK_DEBT, lost))).join();
  }

  @ParameterizedTest
  @CsvSource({
    // debt, net of the held window 1, funds, total for a net of 200 in window 2
    "0,   0,   0,  200",
    "0,   0,   50, 150",
    "600, 0,   0,  800",
    "0,   300, 0,  500",
    "0,   100, 50, 250",
    "600, 100, 0,  900",
  })
  void theStatedTotalEndsTheTasksAndACentLessDoesNot(
      long debt, long earlier, long funds, long total) throws IOException {
    if (funds > 0) {
      day.payIn("B EUR " + funds);
    }
    makeDebt("B", debt);
    hold("B", earlier);
    hold("B", 200);
    day.serve();

    assertThat(day.now()).contains("pay-in B EUR " + total + ".00 --reference window-2");
    assertThat(day.scheme.notice("B", 2))
        .startsWith("B", "2", "EUR", "200.00")
        .endsWith(debt + ".00", earlier + ".00", funds + ".00", total + ".00");

    day.payIn("B EUR " + (total - 1) + ".99");
    day.serve();
    assertThat(day.now()).contains("B is short by 0.01 EUR");

    day.payIn("B EUR 0.01");
    day.serve();
    assertThat(day.scheme.state(2)).isEqualTo(WindowState.SETTLED);
    assertThat(day.now()).doesNotContain("B is short", "B owes");
    assertThat(day.euros("set:B")).isZero();
  }

  @Test
  void aWaitingPayInOfTheTotalIsNotOfferedAgainForTheDebt() {
    makeDebt("B", 600);
    hold("B", 200);
    assertThat(day.now()).contains("800.00 EUR in all, including its debt of 600.00.");

    day.request("Record a pay-in");
    assertThat(day.now()).doesNotContain("member pay-in");
  }

  @Test
  void aCarriedWindowCountsOnce() throws IOException {
    hold("B", 300);
    day.press("Carry the window");
    hold("B", 200);
    day.serve();

    assertThat(day.scheme.notice("B", 2)).endsWith("0.00", "0.00", "0.00", "500.00");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void theNetworksPayInForACoverIncludesItsOwnDebt(boolean isCoverApproved) throws IOException {
    makeDebt("NETWORK", 30);
    hold("B", 200);
    if (isCoverApproved) {
      day.approved("window cover 1");
      day.press("Record a pay-in");
    } else {
      day.press("Record the network's pay-in");
      day.press("Request network cover");
    }
    day.serve();

    assertThat(day.scheme.state(1)).isEqualTo(WindowState.SETTLED);
    assertThat(day.euros("set:NETWORK")).isZero();
  }
}
