package io.tallystick.nostro;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.tallystick.base.TallystickException;
import io.tallystick.nostro.money.BankTables;
import io.tallystick.nostro.order.PayOut;
import io.tallystick.nostro.orderbook.OrderDecisions;
import io.tallystick.nostro.orderbook.OrderRequests;
import io.tallystick.nostro.payout.EqualPayOuts;
import io.tallystick.program.error.ProgramError;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EqualPayOutsTest {
  private static final PayOut FIRST = new PayOut("NORTH", "EUR", 40_00, "january");
  private static final PayOut SECOND = new PayOut("NORTH", "EUR", 40_00, "urgent");

  @TempDir Path folder;
  private TestBank bank;
  private PayingBank program;
  private final List<PayOut> due = new ArrayList<>();

  @BeforeEach
  void payIn() {
    bank = new TestBank(folder);
    bank.money.type("NORTH", 100_00, "EUR", "in-1");
    program = new PayingBank(bank, folder.resolve("bank"));
  }

  private void check(PayOut payOut, boolean isFurther) {
    new EqualPayOuts(bank.ledger, program).check(payOut, due, isFurther);
  }

  private boolean isQuestioned(PayOut payOut) {
    try {
      check(payOut, /* isFurther= */ false);
      return false;
    } catch (TallystickException e) {
      assertThat(e.code()).isEqualTo(ProgramError.POSSIBLE_DUPLICATE.code());
      return true;
    }
  }

  private void take(String step) throws IOException {
    switch (step) {
      case "due" -> due.add(FIRST);
      case "request" -> program.pay(FIRST);
      case "approve" -> bank.ledger.approveAll();
      case "decline" -> bank.ledger.declineAll();
      case "expire" -> bank.ledger.expireAll();
      case "withdraw" -> new OrderRequests(bank.money).withdraw(FIRST.key(), "anna");
      case "pay" -> program.payWithApproval(FIRST);
      case "reject" -> new OrderDecisions(bank.money).reject(program.find(FIRST), "anna");
      case "no-nostro" -> bank.tables = new BankTables(List.of(), List.of(), TestBank.MEMBERS);
      default -> {
        bank.ledger.pass(Duration.parse(step));
        bank.money.type("SOUTH", 1, "EUR", "later");
      }
    }
  }

  @ParameterizedTest
  @CsvSource(
      textBlock =
          """
          # the first pay-out,      an equal one is questioned
          pay,                      true
          pay PT95H,                true
          pay PT97H,                false
          no-nostro pay,            true
          pay reject,               true
          pay reject approve,       false
          request,                  true
          request approve,          true
          request decline,          false
          request expire,           false
          request approve withdraw, false
          due,                      true
          due request,              true
          due request expire,       false
          due withdraw,             false
          due pay PT97H,            false
          """)
  void onlyAPayOutThatIsRecentOrUnderWayRaisesTheQuestion(String steps, boolean isQuestioned)
      throws IOException {
    for (String step : steps.split(" ", -1)) {
      take(step);
    }

    assertThat(isQuestioned(SECOND)).isEqualTo(isQuestioned);
    assertThat(
            List.of(FIRST, SECOND.withAmount(40_01), new PayOut("SOUTH", "EUR", 40_00, "urgent")))
        .noneMatch(this::isQuestioned);
  }

  @Test
  void bothPeopleSeeTheOtherPayOutAndRepeatsNeedNoOption() throws IOException {
    program.pay(FIRST);
    assertThat(bank.evidence()).isEmpty();
    assertThatThrownBy(() -> check(SECOND, false)).hasMessageContainingAll("january", "--further");

    check(SECOND, true);
    program.pay(SECOND);
    assertThat(bank.evidence()).contains("Possible duplicate", "january");

    assertThat(List.of(FIRST, SECOND)).noneMatch(this::isQuestioned);
    program.pay(FIRST);
    program.pay(SECOND);
    assertThat(bank.ledger.approveAll()).containsExactly("created", "created");
    program.serve();
    assertThat(List.of(FIRST, SECOND)).noneMatch(this::isQuestioned);
    assertThat(bank.has("NORTH")).isEqualTo(20_00);
  }

  @Test
  void theServersNewRequestAfterAChangedAccountHasTheWarningToo() throws IOException {
    program.payWithApproval(FIRST);
    check(SECOND, true);
    program.approve(SECOND);
    bank.tables = TestBank.tables(List.of(TestBank.NOSTRO), "AT-OTHER");

    program.serve();

    assertThat(bank.evidence()).contains("Possible duplicate", "january");
  }

  @ParameterizedTest
  @CsvSource({"100, true", "99, false"})
  void theReturnOfACreditThatEqualsAManualPayInIsQuestioned(int euros, boolean isQuestioned)
      throws IOException {
    bank.load(TestBank.statement("0", 100, 100 + euros, "0 C" + euros + " - B-1"));

    Throwable refusal =
        catchThrowable(() -> program.returns().requireNoEqualPayIn(bank.item(euros * 100L).name()));

    if (isQuestioned) {
      assertThat(refusal).hasMessageContainingAll("NORTH/in-1", "--further");
    } else {
      assertThat(refusal).isNull();
    }
  }

  @Test
  void anExpiredRequestIsQuestionedOnceAnotherHasTakenItsPlace() throws IOException {
    program.pay(FIRST);
    bank.ledger.expireAll();
    program.payWithApproval(SECOND);

    assertThat(isQuestioned(FIRST)).isTrue();
  }
}
