package io.tallystick.fx.app.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.LocalDate;
import org.junit.jupiter.api.Test;

/** Staff learn today what will stop tonight or tomorrow. */
class OutlookTest extends PayingDesk {
  private static final LocalDate TOMORROW = DAY.plusDays(1);

  /** Three orders of 500 dollars, which leave at 01:00 tomorrow. */
  private void approveNightOrders() throws IOException {
    table(
        "currencies",
        "currency,cut_off,zone,instalments,orders_at",
        "EUR,16:00,UTC,,\nUSD,16:00,UTC,,01:00");
    importTables();
    grossTrades(3, TOMORROW);
    assertThat(pay()).isEmpty();
  }

  @Test
  void aReleaseInTheAfternoonLetsAllOrdersLeaveAtNight() throws IOException {
    limits("1200");
    approveNightOrders();

    assertThat(tasks()).containsExactly("exposure_limit C");
    assertThat(text)
        .contains(
            "USD 500.00 for C/G3-1 will stop at 2027-01-14T01:00:00Z",
            "USD 300.00 above its limit");
    approved("fixing release C/G3-1");
    assertThat(tasks()).isEmpty();

    at(TOMORROW, "01:00");
    assertThat(round()).hasSize(3);
  }

  @Test
  void oneTaskStatesTheCashThatTonightsOrdersLack() throws IOException {
    nostros(700);
    approveNightOrders();

    assertThat(tasks()).containsExactly("nostro_short USD-1");
    assertThat(text).contains("USD 1,000.00 for C/G2-1, C/G3-1 will stop at", "lacks USD 800.00");
  }

  @Test
  void fundingForTomorrowEndsTonightsTask() throws IOException {
    nostros(0);
    approveNightOrders();

    approved("funding record USD 1500 " + TOMORROW + " --reference F1");

    assertThat(tasks()).isEmpty();
    assertThat(ok("schedule show --csv"))
        .contains("USD-1,USD,2027-01-14,0.00,1500.00,1500.00,0.00,0.00,0.00");
    at(TOMORROW, "01:00");
    assertThat(round()).hasSize(3);
  }

  @Test
  void anOrderWaitsWithoutATaskForTheValueDateOfItsFunding() throws IOException {
    nostros(0);
    importTables();
    grossTrades(1, TOMORROW);
    ok(
        "bank import "
            + file(
                "{1:F01AAAADEFFAXXX0000000000}{2:I910NOSTDEFFXXXXN}{4:\n:20:N1\n:21:NONREF\n:25:222222\n:32A:270114USD500,\n:52A:AAAADEFF\n-}"));

    assertThat(pay()).isEmpty();
    assertThat(tasks()).isEmpty();

    at(TOMORROW, "00:01");
    assertThat(round()).hasSize(1);
  }

  @Test
  void aNetHasItsTaskBeforeItsCutOff() throws IOException {
    limits("1000");
    confirmed("B", "T1", 1000);

    assertThat(tasks()).containsExactly("exposure_limit B");
    assertThat(text).contains("B's trades of 2027-01-13 will stop at 2027-01-13T10:00:00Z");
  }

  @Test
  void anUnconfirmedTradeIsFundedButHoldsNoOrder() throws IOException {
    nostros(600);
    importTables();
    ours("B", "T1", 1000, ",");
    grossTrades(1, TOMORROW);

    assertThat(pay()).hasSize(1);
    assertThat(ok("schedule show --csv"))
        .contains(
            "USD-1,USD,2027-01-13,600.00,0.00,0.00,1250.00,0.00,650.00",
            "USD-1,USD,2027-01-14,600.00,-1250.00,500.00,0.00,0.00,1150.00",
            "EUR-1,EUR,2027-01-14,600.00,0.00,0.00,0.00,400.00,0.00");
  }

  @Test
  void aSameDayDealUsesTheCashOfALaterOrderAsFarAsItsApproverSaw() throws IOException {
    nostros(1300);
    importTables();
    grossTrades(1, TOMORROW);
    assertThat(pay()).hasSize(1);
    confirmed("C", "T1", 1000);
    round();
    assertThat(requests())
        .contains("Warning: it uses USD 450.00 of the cash of orders that have left");

    assertThat(pay()).contains(FIRST);
    assertThat(tasks()).containsExactly("nostro_short USD-1");
    assertThat(text).contains("lacks USD 450.00 for the orders that have left for 2027-01-14");

    confirmed("C", "T2", 400);
    assertThat(pay()).as("today's cash is used up").doesNotContain(SECOND);
  }

  @Test
  void aShortfallThatNoApproverSawStopsTheOrder() throws IOException {
    nostros(1750);
    importTables();
    grossTrades(1, TOMORROW);
    pay();
    confirmed("C", "T1", 1000);
    round();
    ledger.approveAll();
    entry("USD", "D", 10, "CHARGE//BK1");

    assertThat(round()).doesNotContain(FIRST);
    assertThat(refused("fixing pay C/T1-1 USD")).contains("nostro_short");
  }
}
