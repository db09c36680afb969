package io.tallystick.fx.app.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A gross trade changes after its fixing. A has bought 1,000 euros from C, and may pay first. */
class BilateralOffsetTest extends OwnDesk {
  @BeforeEach
  void fixTheTrade() throws IOException {
    table(
        "members",
        "member,name,aggregate_limit_usd,bic",
        "A,Bank A,,AAAADEFF\nB,Bank B,,BBBBDEFF\nC,Bank C,1000000,CCCCDEFF");
    importTables();
    confirmed("C", "T1", 1000);
    ok("fixing run");
  }

  @Test
  void aTradeThatBothCancelIsNotPaidInEitherDirection() throws IOException {
    confirmed("C", "T2", 1000, "cancel,T1");

    assertThat(pay()).isEmpty();

    assertThat(tasks()).isEmpty();
  }

  @Test
  void anAmendedTradeIsPaidAtItsNewAmountAfterANewApproval() throws IOException {
    ledger.approveAll();
    confirmed("C", "T2", 800, "amend,T1");
    ok("fixing run");

    assertThat(orders()).isEmpty();
    assertThat(pay()).containsExactly("C/USD/T1-2-C 1000");
  }

  @Test
  void anIncreaseOffsetsNothing() throws IOException {
    pay();
    confirmed("C", "T2", 1200, "amend,T1");

    assertThat(pay()).containsExactly("C/USD/T1-1-C 1250", "C/USD/T1-2-C 250");
  }

  @Test
  void moneyIsPaidBackOnlyOnceItHasArrived() throws IOException {
    pay();
    confirmed("C", "T2", 1000, "cancel,T1");
    assertThat(pay()).containsExactly("C/USD/T1-1-C 1250");
    assertThat(ok("risk show C")).contains("USD 1,250.00");

    receive("C", "EUR", 1000, "XT1");

    assertThat(pay()).containsExactlyInAnyOrder("C/USD/T1-1-C 1250", "C/EUR/T1-2-C 1000");
  }

  @Test
  void oppositeAmountsThatNeitherBankPaysOffsetEachOther() throws IOException {
    pay();
    confirmed("C", "T2", 1000, "cancel,T1");
    ok("fixing run");

    assertThat(legs())
        .containsExactly(
            "C/T1-1 EUR 1000 offset",
            "C/T1-1 USD -1250 ordered",
            "C/T1-2 EUR -1000 offset",
            "C/T1-2 USD 1250 expected");
    receive("C", "USD", 1250, "T1");

    assertThat(tasks()).isEmpty();
    assertThat(pay()).containsExactly("C/USD/T1-1-C 1250");
    assertThat(ledger.balance("fx-written-off:EUR").net()).isZero();
  }

  @ParameterizedTest
  @CsvSource({"800, ''", "1000, C/EUR/T1-2-C 200"})
  void aReducedTradeIsSettledByItsBalanceOrInFull(long received, String repaid) throws IOException {
    pay();
    confirmed("C", "T2", 800, "amend,T1");
    assertThat(tasks()).isEmpty();

    receive("C", "EUR", received, "XT1");

    assertThat(pay()).containsExactlyInAnyOrder(("C/USD/T1-1-C 1250," + repaid).split(","));
    assertThat(json("risk show C").get("exposure").asLong()).isEqualTo(250_00);
  }

  @Test
  void aPaymentCarriesOverToALaterValueDate() throws IOException {
    pay();
    String terms = "EUR,USD,1000,1250,1.25,2027-01-11," + DAY.plusDays(1);
    ok("trade import " + file(TRADE_COLUMNS + "T2,A,C,buy," + terms + ",amend,T1"));
    ok("trade import " + file(TRADE_COLUMNS + "XT2,C,A,sell," + terms + ",amend,XT1"));

    assertThat(tasks()).isEmpty();
    assertThat(pay()).containsExactly("C/USD/T1-1-C 1250");
    assertThat(legs())
        .filteredOn(leg -> leg.endsWith("expected"))
        .containsExactly("C/T1-3 EUR 1000 expected");
    assertThat(json("risk show C").get("exposure").asLong()).isEqualTo(1250_00);
  }

  @Test
  void aWrittenOffReceivableIsNotRepaid() throws IOException {
    pay();
    approved("fixing write-off C/T1-1 EUR");
    confirmed("C", "T2", 1000, "cancel,T1");

    assertThat(pay()).containsExactly("C/USD/T1-1-C 1250");
    assertThat(tasks()).contains("fixing_offset C/T1-2 EUR");
    approved("fixing write-off C/T1-2 EUR");
    assertThat(ledger.balance("fx-written-off:EUR").net()).isZero();
  }

  @Test
  void aRefundIsOverdueOnlyAfterFiveDays() throws IOException {
    pay();
    confirmed("C", "T2", 800, "amend,T1");
    ok("fixing run");
    receive("C", "EUR", 800, "XT1");

    at(DAY.plusDays(5), "05:59");
    assertThat(tasks()).isEmpty();
    at(DAY.plusDays(5), "06:01");
    assertThat(tasks()).containsExactly("receipt_overdue C/T1-2 USD");
  }
}
