package io.tallystick.fx.app.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.program.inbox.MemberFolders;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Steps 4 to 6 at a bank's own desk: pay, receive, and limit the risk. */
class BilateralPaymentTest extends OwnDesk {
  private static final String ORDER = "B/USD/N270113-1-B 1250";

  private String orderFile() throws IOException {
    List<Path> files = MemberFolders.visible(place().bank().resolve("out"));
    return Files.readString(files.get(files.size() - 1));
  }

  private String nameOfOrder() throws IOException {
    return orders().get(orders().size() - 1).name().instruction();
  }

  @Test
  void byDefaultWeReceiveFirstAndAnApprovalLiftsNoLimit() throws IOException {
    agreedNet();
    assertThat(pay()).isEmpty();
    assertThat(tasks()).containsExactly("exposure_limit B");
    receive("B", "EUR", 1000, "");
    assertThat(pay()).containsExactly(ORDER);
    assertThat(orderFile()).contains("<IntrBkSttlmDt>2027-01-13<", ">1250.00<", "<Id>2B</Id>");
    entry("USD", "D", 1250, nameOfOrder());
    assertThat(tasks()).isEmpty();
    ok("bank reconcile");
  }

  @ParameterizedTest
  @CsvSource({"500, ''", "1749.99, ''", "1750, 1250 500"})
  void exposureCoversAllNetsOfAValueDate(String limit, String ordered) throws IOException {
    limitOfB(limit);
    importTables();
    agreedNet();
    confirmed("B", "T2", 400);
    advice("ADV2", "", 400, -500);
    assertThat(String.join(" ", pay()).replaceAll("B/\\S+ ", "")).isEqualTo(ordered);
    assertThat(json("risk show B").get("exposure").asLong())
        .isLessThanOrEqualTo(new BigDecimal(limit).movePointRight(2).longValue());
  }

  @Test
  void aLimitNeedsASecondPerson() throws IOException {
    limitOfB("5000");
    assertThat(run("table import " + folder.resolve("tables"))).isEqualTo(4);
  }

  @Test
  void anOverdueCounterpartyIsNotPaidWithinItsLimitEither() throws IOException {
    limitOfB("1000000");
    importTables();
    agreedNet();
    at(DAY, "16:01");
    assertThat(pay()).isEmpty();
    assertThat(tasks())
        .containsExactly("counterparty_overdue B", "receipt_overdue " + NET + " EUR");
    approved("fixing release " + NET);
    assertThat(pay()).containsExactly(ORDER);
    assertThat(orderFile()).as("the next possible date").contains("<IntrBkSttlmDt>2027-01-14<");
    approved("fixing write-off " + NET + " EUR");
    assertThat(tasks()).isEmpty();
    assertThat(ledger.balance("fx-written-off:EUR").net()).isEqualTo(-100_000);
  }

  @Test
  void aMissingRateBlocksEvenTwoPeople() throws IOException {
    table(
        "currencies",
        "currency,cut_off,zone,instalments",
        "EUR,16:00,UTC,\nUSD,16:00,UTC,\nCHF,16:00,UTC,");
    table(
        "rates",
        "currency,usd_rate,haircut_ppm,valid_from",
        "EUR,1.25,0,2026-01-01\nCHF,1.25,0,2027-02-01");
    table(
        "nostros",
        "nostro,currency,use,bic,account,own_bic,from,credit_line,shared",
        "CHF-1,CHF,fx,NOSTDEFF,333333,AAAADEFF,2027-01-04,,no\nUSD-1,USD,fx,NOSTDEFF,222222,AAAADEFF,2027-01-04,5000,no");
    importTables();
    ok(
        "trade import "
            + file(
                "trade_id,party,counterparty,side,base,quote,base_amount,quote_amount,rate,trade_date,value_date\n"
                    + "1,A,C,buy,CHF,USD,1000,1250,1.25,2027-01-11,%1$s\n1,C,A,sell,CHF,USD,1000,1250,1.25,2027-01-11,%1$s"
                        .formatted(DAY)));
    assertThat(pay()).isEmpty();
    assertThat(refused("fixing release C/1-1")).contains("rate_missing");
  }

  @Test
  void anOrderKeepsItsDateWhenItIsWrittenAgain() throws IOException {
    agreedNet();
    receive("B", "EUR", 1000, "");
    pay();
    table("holidays", "currency,date,open", "USD,2027-01-13,no");
    importTables();
    at(DAY.plusDays(1), "08:00");
    ok("fixing pay " + NET + " USD");
    assertThat(orderFile()).contains("<IntrBkSttlmDt>2027-01-13<", "PssblDplct");
    assertThat(pay()).containsExactly(ORDER);
  }

  @Test
  void anOrderWaitsWholeForTheBanksOwnFunding() throws IOException {
    nostros(1000);
    importTables();
    agreedNet();
    receive("B", "EUR", 1000, "");
    assertThat(pay()).isEmpty();
    assertThat(tasks()).containsExactly("nostro_short USD-1");
    ok(
        "bank import "
            + file(
                "{1:F01AAAADEFFAXXX0000000000}{2:O9100900270113NOSTDEFFAXXX00000000002701130900N}{4:\n"
                    + ":20:F1\n:21:NONREF\n:25:222222\n:32A:270113USD250,\n:52A:AAAADEFF\n-}"));
    assertThat(items()).isEmpty();
    assertThat(pay()).containsExactly(ORDER);
  }

  /** The second MT910 may be the first one again, so only people can let it release an order. */
  @Test
  void anOrderThatWaitsNamesAHeldNoticeOfItsReceipt() throws IOException {
    confirmed("C", "T1", 400);
    confirmed("C", "T2", 400);
    ok("fixing run");
    for (String message : List.of("N1", "N2")) {
      String notice =
          "{1:F01AAAADEFFAXXX0000000000}{2:O9100900270113NOSTDEFFAXXX00000000002701130900N}{4:\n"
              + ":20:%s\n:21:AAAAFF0125CCCCFF\n:25:111111\n:32A:270113EUR400,\n:52A:CCCCDEFF\n-}";
      run("bank import " + file(notice.formatted(message)));
    }
    assertThat(pay()).containsExactly("C/USD/T1-1-C 500");

    String accept = "bank item accept " + item();
    assertThat(ok("fixing run")).contains("held as a possible duplicate", accept);
    request(accept);
    ledger.approveAll();

    assertThat(pay()).contains("C/USD/T2-1-C 500");
  }

  @Test
  void aDeclinedOrderWaitsForAnOperator() throws IOException {
    agreedNet();
    receive("B", "EUR", 1000, "");
    ok("fixing run");
    ledger.declineAll();
    assertThat(pay()).isEmpty();
    assertThat(tasks()).containsExactly("request_declined " + NET + " USD");
    request("fixing pay " + NET + " USD --again");
    assertThat(pay()).containsExactly(ORDER);
  }

  @ParameterizedTest
  @ValueSource(strings = {"rejected", "withdrawn"})
  void anEndedOrderReopensItsPayableUnderANewReference(String end) throws IOException {
    agreedNet();
    receive("B", "EUR", 1000, "");
    ok("fixing run");
    if (end.equals("withdrawn")) {
      ok("bank order withdraw N270113-1-B");
    } else {
      pay();
      approved("bank order reject N270113-1-B");
    }
    assertThat(tasks()).containsExactly("order_ended " + NET + " USD");
    request("fixing pay " + NET + " USD");
    assertThat(pay()).last().isEqualTo("B/USD/N270113-1.2-B 1250");
    assertThat(tasks()).isEmpty();
  }

  @Test
  void aReturnReopensTheWholePayableAndItsChargesAreAClaim() throws IOException {
    agreedNet();
    receive("B", "EUR", 1000, "");
    pay();
    entry("USD", "D", 1250, nameOfOrder());
    entry("USD", "C", 1235, nameOfOrder() + "\n:86:/RETN/AC04");
    assertThat(items()).containsExactly("-15 short");
    request("fixing pay " + NET + " USD");

    assertThat(pay()).containsExactly(ORDER, "B/USD/N270113-1.2-B 1250");
    assertThat(tasks()).containsExactly("claim_open " + item());
    approved("receipt write-off " + item());
    assertThat(tasks()).isEmpty();
  }

  @Test
  void aDeclinedOrderKeepsItsTaskHoweverLongItWaits() throws IOException {
    agreedNet();
    receive("B", "EUR", 1000, "");
    ok("fixing run");
    ledger.declineAll();

    at(DAY.plusDays(9), "08:00");

    assertThat(tasks()).containsExactly("request_declined " + NET + " USD");
    request("fixing pay " + NET + " USD --again");
    assertThat(pay()).containsExactly(ORDER);
  }

  @Test
  void aDeclinedOrderHasItsTaskAlsoIfARecoveryHasLostItsRequest() throws IOException {
    agreedNet();
    receive("B", "EUR", 1000, "");
    long keptNs = ledger.newestNs();
    ok("fixing run");
    ledger.declineAll();
    ledger.recover(keptNs, Long.MAX_VALUE);
    ledger.confirmRestore();
    ok("fixing run");

    ok("bank order release --all");
    ledger.approveAll();

    assertThat(tasks()).containsExactly("request_declined " + NET + " USD");
  }

  @Test
  void aPayableHasATaskWhileAnUnassignedDebitMayBeALostOrder() throws IOException {
    ledger.recover(ledger.newestNs(), Long.MAX_VALUE);
    ledger.confirmRestore();
    entry("USD", "D", 500, "NONREF//BK0\n:86:N270112-1-B");
    agreedNet();
    receive("B", "EUR", 1000, "");

    assertThat(tasks()).containsExactly("pay_out_undecided " + NET + " USD");
    assertThat(text).contains("may be the debit of an order that a recovery has lost");
  }

  @Test
  void writingOffAReceivableDoesNotPayTheDefaulter() throws IOException {
    agreedNet();
    assertThat(pay()).isEmpty();

    approved("fixing write-off " + NET + " EUR");

    assertThat(pay()).isEmpty();
    assertThat(tasks()).containsExactly("counterparty_overdue B");
    approved("fixing release " + NET);
    assertThat(pay()).containsExactly("B/USD/N270113-1-B 1250");
  }

  @ParameterizedTest
  @CsvSource({"true, true", "true, false", "false, true", "false, false"})
  void aPaymentThatARecoveryHasLostIsNotMadeAgain(boolean losesFixing, boolean isListed)
      throws IOException {
    limitOfB("1000000");
    importTables();
    confirmed("B", "T1", 1000);
    advice("ADV1", "", 1000, -1250);
    at(DAY, "10:01");
    long beforeFixingNs = ledger.newestNs();
    ok("fixing run");
    long keptNs = losesFixing ? beforeFixingNs : ledger.newestNs();
    assertThat(pay()).containsExactly(ORDER);
    String name = nameOfOrder();
    if (!isListed) {
      Files.delete(MemberFolders.visible(place().bank().resolve("out")).get(0));
    }
    ledger.recover(keptNs, isListed ? Long.MAX_VALUE : keptNs);
    ledger.confirmRestore();
    assertThat(pay()).isEmpty();
    assertThat(tasks()).contains("pay_out_undecided " + NET + " USD");

    entry("USD", "D", 1250, name + "\n:86:N270113-1-B");
    assertThat(pay()).isEmpty();
    if (!items().isEmpty()) {
      assertThat(run("fixing pay " + NET + " USD")).isEqualTo(1);
      ok("bank item assign " + item() + " B");
      ledger.approveAll();
    }
    assertThat(pay()).isEmpty();
    assertThat(legs()).contains(NET + " USD -1250 ordered");
    assertThat(tasks()).isEmpty();
  }

  @Test
  void aReleasedOrderThatTheBankIgnoresAsACopyIsPaidAfterTwoPeopleRejectIt() throws IOException {
    agreedNet();
    receive("B", "EUR", 1000, "");
    long keptNs = ledger.newestNs();
    pay();
    String lost = nameOfOrder();
    ledger.recover(keptNs, Long.MAX_VALUE);
    ledger.confirmRestore();
    assertThat(pay()).isEmpty();
    ok("bank order release N270113-1-B");
    ledger.approveAll();
    assertThat(pay()).containsExactly(ORDER);
    assertThat(nameOfOrder()).isEqualTo(lost);

    approved("bank order reject N270113-1-B");
    assertThat(refused("fixing pay " + NET + " USD")).contains("pay_out_undecided");
    ok("bank order release N270113-1.2-B");
    ledger.approveAll();
    ok("fixing pay " + NET + " USD");

    assertThat(pay()).hasSize(2).containsOnlyOnce(ORDER);
    assertThat(legs()).contains(NET + " USD -1250 ordered");
    assertThat(tasks()).isEmpty();
  }
}
