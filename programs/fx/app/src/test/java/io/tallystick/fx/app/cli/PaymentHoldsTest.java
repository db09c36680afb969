package io.tallystick.fx.app.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tallystick.fx.bilateral.event.FixingName;
import io.tallystick.fx.bilateral.pay.PayableOrders;
import io.tallystick.nostro.payout.PayOutFolders;
import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What keeps an approved order from the bank: earlier value dates, a stop, and the limit. */
class PaymentHoldsTest extends PayingDesk {
  /** Today's net with B needs 1,250 dollars, and tomorrow's trade with C needs 500. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # today's net is   | time  | cash | C is paid
          before its cut-off | 07:00 | 1749 | false
          before its cut-off | 07:00 | 1750 | true
          unagreed           | 15:59 | 1749 | false
          unagreed           | 16:01 | 500  | true
          stopped            | 07:00 | 500  | true
          stopped            | 12:00 | 500  | true
          only short of cash | 16:01 | 500  | false
          """)
  void anOrderLeavesWhatAnEarlierValueDateNeeds(String net, String time, long cash, boolean isPaid)
      throws IOException {
    nostros(cash);
    importTables();
    confirmed("B", "T1", 1000);
    at(DAY, time);
    if (net.equals("stopped")) {
      ok("payment stop B");
    } else if (net.equals("only short of cash")) {
      advice("ADV1", "", 1000, -1250);
    }
    grossTrades(1, DAY.plusDays(1));

    assertThat(pay()).hasSize(isPaid ? 1 : 0);
    assertThat(
            json("fixing run")
                .get("tasks")
                .findValues("payables")
                .toString()
                .contains("C/G1-1 USD"))
        .isEqualTo(!isPaid);
    assertThat(legs().contains("C/G1-1 USD -500 nostro_short")).isEqualTo(!isPaid);
    assertThat(run("fixing pay C/G1-1 USD")).isEqualTo(isPaid ? 0 : 1);
  }

  @Test
  void onePersonStopsApprovedOrdersAndTwoResumeThem() throws IOException {
    confirmed("C", "T1", 1000);
    pay();
    confirmed("C", "T2", 400);
    round();
    ledger.approveAll();

    assertThat(rows(json("payment stop C").get("orders"), "reference", "uetr"))
        .containsExactly("T1-1-C " + orders().get(0).name().uetr());
    assertThat(tasks()).containsExactly("payments_stopped C");
    assertThat(refused("fixing pay C/T2-1 USD")).contains("payments_stopped");
    assertThat(refused("fixing pay C/T1-1 USD")).contains("not written again");
    request("payment resume C");
    assertThat(round()).containsExactly(FIRST);
    ledger.approveAll();
    assertThat(round()).containsExactly(FIRST, SECOND);
  }

  @Test
  void aServerThatHasNotReadTheStopBooksNothing() throws IOException {
    confirmed("C", "T1", 1000);
    round();
    ledger.approveAll();
    PayableOrders server = new PayableOrders(desk());
    ok("payment stop C");

    assertThatThrownBy(
            () ->
                server.pay(
                    FixingName.parse("C/T1-1"),
                    "USD",
                    PayOutFolders.ofBank(place().bank()),
                    "serve"))
        .hasMessageContaining("are stopped");
    assertThat(orders()).isEmpty();
  }

  @Test
  void aLaterStopOutlastsAnEarlierRequestToResume() throws IOException {
    confirmed("C", "T1", 1000);
    ok("payment stop C");
    request("payment resume C");
    ok("payment stop C");
    ledger.approveAll();

    assertThat(pay()).isEmpty();
  }

  @Test
  void aStopAlsoHoldsTheReturnOfACredit() throws IOException {
    entry("USD", "C", 70, "NONREF//BK1");
    ok("payment stop C");

    assertThat(
            refused(
                "bank item return "
                    + item()
                    + " --payer-account 2C --payer-bic CCCCDEFF --payer-name C"))
        .contains("payments_stopped");
  }

  @ParameterizedTest
  @CsvSource({
    "499.99, ''",
    "500, 500",
    "1249.99, 500",
    "1250, 1250",
    "1749.99, 1250",
    "1750, 1250 500"
  })
  void eachOrderOfARunSeesTheExposureOfTheEarlierOnes(String limit, String ordered)
      throws IOException {
    limits(limit);
    twoTrades();

    assertThat(String.join(" ", pay()).replaceAll("C/\\S+ ", "")).isEqualTo(ordered);
  }

  @ParameterizedTest
  @CsvSource({"0, C/T1-1;C/T2-1", "0, C/T1-1 C/T2-1", "1250, C/T1-1 C/T2-1"})
  void releasesCoverThePayablesThatTheyNameAndDoNotVoidEachOther(String limit, String releases)
      throws IOException {
    limits(limit);
    twoTrades();
    confirmed("C", "T3", 4);
    round();
    for (String names : releases.split(";", -1)) {
      request("fixing release " + names);
    }

    assertThat(pay()).containsExactly(FIRST, SECOND);
  }

  @Test
  void aReleaseDoesNotCoverAnAmountThatBecomesOverdueLater() throws IOException {
    limits("0");
    twoTrades();
    round();
    request("fixing release C/T1-1 C/T2-1");
    assertThat(requests()).contains("owes us USD 1,750.00");
    at(DAY, "16:01");

    assertThat(pay()).isEmpty();
    request("fixing release C/T1-1 C/T2-1");
    assertThat(requests()).contains("overdue with USD 1,750.00");
    assertThat(pay()).containsExactly(FIRST, SECOND);
  }

  @Test
  void exposureIncludesANetBeforeItsCutOff() throws IOException {
    table("netting", "member,currency,cut_off,zone", "B,EUR,12:00,UTC\nB,USD,10:00,UTC");
    limits("1249");
    agreedNet();

    assertThat(pay()).isEmpty();
    limits("1250");
    assertThat(pay()).hasSize(1);
  }
}
