package io.tallystick.fx.app.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.program.memory.InMemoryLedger;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Receipts that are short, too large, early or reversed at a bank's own desk. */
class BilateralReceiptTest extends OwnDesk {
  private static final String ORDER = "B/USD/N270113-1-B 1250";

  @ParameterizedTest
  @CsvSource({
    "B, EUR, 900, 900 short",
    "B, EUR, 1100, 1100 more",
    "B, USD, 1000, 1000 unexpected",
    "C, EUR, 1000, 1000 unexpected"
  })
  void aReceiptThatDoesNotFitIsAnOpenItemAndReleasesNothing(
      String payer, String currency, long amount, String item) throws IOException {
    agreedNet();
    receive(payer, currency, amount, "");
    assertThat(items()).containsExactly(item);
    assertThat(pay()).isEmpty();
  }

  @Test
  void twoPeopleApplyAShortReceiptAndItsRestStaysOwed() throws IOException {
    agreedNet();
    receive("B", "EUR", 900, "");
    approved("receipt apply " + item() + ' ' + NET);
    assertThat(pay()).isEmpty();
    receive("B", "EUR", 100, "");
    assertThat(pay()).containsExactly(ORDER);
  }

  @Test
  void anExcessIsRepaidByAnOrderOfItsOwn() throws IOException {
    agreedNet();
    receive("B", "EUR", 1100, "");
    String item = item();
    approved("receipt apply " + item + ' ' + NET);
    approved("receipt repay " + item);
    assertThat(pay()).containsExactly("B/EUR/R" + item + "-1-B 100", ORDER);
    assertThat(tasks()).isEmpty();
  }

  @Test
  void anEarlyReceiptSettlesItsReceivableOnceThatIsDue() throws IOException {
    ok(
        "trade import "
            + file(
                "trade_id,party,counterparty,side,base,quote,base_amount,quote_amount,rate,trade_date,value_date\n"
                    + "1,A,C,buy,EUR,USD,1000,1250,1.25,2027-01-11,2027-01-14\n1,C,A,sell,EUR,USD,1000,1250,1.25,2027-01-11,2027-01-14"));
    ok("fixing run");
    receive("C", "EUR", 1000, "");
    assertThat(items()).containsExactly("1000 early");
    at(DAY.plusDays(1), "00:01");
    assertThat(pay()).containsExactly("C/USD/1-1-C 1250");
    assertThat(items()).isEmpty();
  }

  @Test
  void equalReceivablesNeedAReferenceOrAllTheirReceipts() throws IOException {
    for (String id : List.of("T1", "T2", "T3")) {
      confirmed("C", id, 1000);
    }
    ok("fixing run");
    receive("C", "EUR", 1000, "");
    assertThat(items()).containsExactly("1000 ambiguous");
    receive("C", "EUR", 1000, "XT2-1-A");
    assertThat(pay()).containsExactly("C/USD/T2-1-C 1250");
    receive("C", "EUR", 1000, "");
    assertThat(pay()).hasSize(3);
  }

  @Test
  void aReversedReceiptIsOwedAgain() throws IOException {
    agreedNet();
    entry("EUR", "RC", 1000, receive("B", "EUR", 1000, ""));
    assertThat(pay()).isEmpty();
    assertThat(legs()).contains(NET + " EUR 1000 expected");
    assertThat(items()).isEmpty();
    ok("bank reconcile EUR");
  }

  @Test
  void anApplicationOfAReversedReceiptLeavesItsReceivableUsable() throws IOException {
    agreedNet();
    String credit = receive("B", "EUR", 900, "");
    InMemoryLedger.Request late = request("receipt apply " + item() + ' ' + NET);
    entry("EUR", "RC", 900, credit);
    ledger.approve(late);

    receive("B", "EUR", 1000, "");

    assertThat(pay()).containsExactly(ORDER);
  }

  @ParameterizedTest
  @CsvSource({"write-off, 1", "repay, 2"})
  void theEndOfAnExcessStandsIfAVoidFreesMoreOfItsReceipt(String end, int orders)
      throws IOException {
    agreedNet();
    receive("B", "EUR", 1100, "");
    String item = item();
    approved("receipt apply " + item + ' ' + NET);
    InMemoryLedger.Request late = request("receipt " + end + ' ' + item);
    approved("fixing void " + NET);

    ledger.approve(late);
    ok("fixing run");
    approved("fixing agree B/N270113-2");

    assertThat(items()).isEmpty();
    assertThat(pay()).hasSize(orders);
  }

  @Test
  void aWriteOffLosesToAReceiptThatArrivesFirst() throws IOException {
    agreedNet();
    InMemoryLedger.Request request = request("fixing write-off " + NET + " EUR");
    receive("B", "EUR", 1000, "");
    assertThat(ledger.approve(request)).isNotEqualTo("created");
    assertThat(legs()).contains(NET + " EUR 1000 received");
  }
}
