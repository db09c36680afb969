package io.tallystick.fx.app.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.fx.app.kind.DeskBank;
import io.tallystick.fx.app.kind.DeskKind;
import io.tallystick.program.console.ShownPage;
import java.io.IOException;
import java.time.Duration;
import java.time.LocalDate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Pay-outs whose approver has gone home. Orders show their date unless it is today. */
class WaitingPayOutsTest extends ServedDesk {
  private static final Runnable AT_HOME = () -> {};

  /** Leaves A's automatic pay-out of SGD 1,000 waiting. */
  private void closeWithALong() throws IOException {
    payIn("A", "SGD", 1000);
    close();
    assertThat(served(AT_HOME)).isEmpty();
  }

  private void nextMorning() {
    ledger.pass(Duration.ofHours(23).plusMinutes(30));
  }

  private String tasks() {
    DeskBank bank = new DeskBank(new DeskOfFolder(place(), this::now));
    return ShownPage.text(
        new FxPages(ledger, () -> ledger, bank, place(), this::now).all(DeskKind.CLUB), "now");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aLateApprovalDoesNotTakeTheFundingOfATrade(boolean isManual) throws IOException {
    if (isManual) {
      payIn("A", "SGD", 1000);
      ok("member pay-out A SGD 1000 --reference own");
    } else {
      closeWithALong();
    }
    nextMorning();
    trade("B", "A", 3000);
    payIn("A", "SGD", 2000);

    assertThat(served()).isEmpty();
    assertThat(tasks()).contains("is approved, but not paid");

    payIn("B", "HKD", 18_000);
    close();
    assertThat(served()).containsExactlyInAnyOrder("day-A 18000", "day-B 3000");
  }

  @ParameterizedTest
  @ValueSource(strings = {"waiting", "declined", "expired"})
  void theNextCloseReplacesARequestByOneForAllThatIsPayable(String state) throws IOException {
    closeWithALong();
    String old = "day-" + today() + "-A";
    if (state.equals("declined")) {
      ledger.declineAll();
    }
    nextMorning();
    if (state.equals("expired")) {
      ledger.expireAll();
    }
    payIn("A", "SGD", 500);
    served(AT_HOME);
    assertThat(ledger.waiting()).hasSize(state.equals("waiting") ? 1 : 0);

    close();

    assertThat(served()).containsExactly("day-A 1500");
    payIn("A", "SGD", 1000);
    assertThat(refused("member pay-out A SGD 1000 --again --reference " + old))
        .contains("order_withdrawn");
  }

  @Test
  void aManualPayOutThatEqualsAnAutomaticOneNeedsFurther() throws IOException {
    closeWithALong();

    assertThat(refused("member pay-out A SGD 1000 --reference own"))
        .contains("possible_duplicate", "day-" + today() + "-A");

    ok("member pay-out A SGD 1000 --reference own --further");
    assertThat(ledger.awaitingApproval())
        .anyMatch(row -> row.note().contains("Possible duplicate"));
  }

  @Test
  void anExpiredManualRequestReservesNothing() throws IOException {
    payIn("A", "SGD", 1000);
    ok("member pay-out A SGD 1000 --reference own");
    ledger.expireAll();
    close();

    assertThat(served()).containsExactly("day-A 1000");
  }

  @Test
  void aRejectedPayOutIsATaskUntilTheNextCloseRequestsItAgain() throws IOException {
    closeWithALong();
    served();
    approved("bank order reject day-" + today() + "-A");
    assertThat(served()).hasSize(1);
    assertThat(tasks()).contains("to A was not made", "rejected");

    nextMorning();
    close();

    assertThat(served()).hasSize(2).endsWith("day-A 1000");
    assertThat(tasks()).doesNotContain("was not made");
  }

  @Test
  void aCloseNeitherWithdrawsNorRepeatsAPayOutThatARecoveryHasLeftUndecided() throws IOException {
    closeWithALong();
    String old = "day-" + today() + "-A";
    ledger.recover(ledger.newestNs(), 0);
    ledger.confirmRestore();
    nextMorning();
    payIn("A", "SGD", 500);
    close();

    assertThat(served()).containsExactly("day-A 500");
    ok("bank order release " + old);
    ledger.approveAll();
    assertThat(served()).containsExactly("day-A 500", old + " 1000");
  }

  @Test
  void whatACloseLeftForAManualRequestIsATaskOnceThatIsWithdrawn() throws IOException {
    payIn("A", "SGD", 1000);
    ok("member pay-out A SGD 300 --reference own");
    close();
    served(AT_HOME);

    ok("bank order withdraw own");

    assertThat(served()).containsExactly("day-A 700");
    assertThat(tasks()).contains("The pay-out own of", "It was withdrawn");
  }

  @Test
  void aCloseThatIsADayLateLeavesTomorrowsFunding() throws IOException {
    String date = today().toString();
    payIn("A", "SGD", 1000);
    ok("value-date open " + date);
    nextMorning();
    trade("B", "A", 400, today().plusDays(1));
    ok("value-date close " + date);

    assertThat(served()).containsExactly("day-" + date + "-A 600");
  }

  @Test
  void yesterdaysOrderLeavesWhatTodaysCloseWouldKeepBack() throws IOException {
    closeWithALong();
    nextMorning();
    trade("B", "A", 400, today().plusDays(1));

    assertThat(served()).isEmpty();
    close();
    assertThat(served()).containsExactly("day-A 600");
  }

  @Test
  void aValueDateThatTheServerHasMissedIsATaskUntilItIsOpened() throws IOException {
    LocalDate missed = today();
    trade("B", "A", 100);
    assertThat(tasks()).doesNotContain("has to be opened");

    nextMorning();
    assertThat(tasks()).contains("Value date " + missed + " has to be opened");

    ok("value-date open " + missed);
    assertThat(tasks()).doesNotContain("has to be opened");
  }
}
