package io.tallystick.fx.app.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.program.memory.InMemoryLedger;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Both counterparties must pay first, so an order shows that a credit has counted. */
class ReceiptMatchingTest extends OwnDesk {
  private static final String ORDER = "C/USD/T1-1-C 1250";

  private void nostroTerms(String shared, String tolerance) throws IOException {
    table(
        "nostros",
        "nostro,currency,use,bic,account,own_bic,zone,from,opening_balance,credit_line,shared,claim_tolerance",
        "EUR-1,EUR,fx,NOSTDEFF,111111,AAAADEFF,UTC,2027-01-04,0,9000,%1$s,%2$s\nUSD-1,USD,fx,NOSTDEFF,222222,AAAADEFF,UTC,2027-01-04,0,9000,%1$s,"
            .formatted(shared, tolerance));
  }

  private void open(String shared) throws IOException {
    nostroTerms(shared, "15");
    importTables();
    confirmed("C", "T1", 1000);
    ok("fixing run");
  }

  private String proposed() throws IOException {
    return String.join(" ", rows(json("receipt list"), "entry"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          no  | 1000 | XT1              |                            | settles
          no  | 1000 | T1               |                            | settles
          no  | 1000 | AAAAFF0125CCCCFF |                            | settles
          no  | 1000 | NONREF           | DEAL xt1 OF MONDAY         | settles
          no  | 1000 | NONREF           | /ORDP/CCCCDEFF             | settles
          yes | 1000 | XT1              | /ORDP/CCCCDEFF             | settles
          yes | 1400 | XT1              | AND XT2                    | settles
          no  | 1400 | NONREF           | /ORDP/CCCCDEFF             | settles
          no  | 1399 | NONREF           | /ORDP/CCCCDEFF             | item
          yes | 1400 | NONREF           |                            | only the amount fits
          yes | 1399 | NONREF           |                            | own
          yes | 1400 | NONREF           | /ORDP/BBBBDEFF             | own
          yes |  985 | XT1              |                            | settles
          no  |  984 | XT1              | /ORDP/CCCCDEFF             | item
          no  |  985 | NONREF           | /ORDP/CCCCDEFF             | item
          yes | 7000 | XT1              | /ORDP/CCCCDEFF             | item
          no  | 7000 | INV1             |                            | item
          yes | 7000 | INV1             |                            | own
          yes | 7000 | MM1              | /ORDP/CCCCDEFF             | own
          no  | 1000 | XT1              | /ORDP/BBBBDEFF             | another party
          no  |  985 | XT1              | /ORDP/EXPORTER LTD         | another party
          no  | 1000 | NONREF           |                            | only the amount fits
          no  | 1000 | XT2              | /ORDP/CCCCDEFF             | names something else
          no  | 1000 | AAAAFF0125CCCCFF | XT2                        | names something else
          no  | 1001 | XT1              |                            | the amount differs
          yes | 1000 | MM1              | /ORDP/CCCCDEFF/REMI/REPAID | may have other business
          yes | 1400 | NONREF           | /ORDP/CCCCDEFF             | may have other business
          """)
  void aCreditCountsOnlyIfItIsSureOrConfirmed(
      String shared, long euros, String reference, String information, String outcome)
      throws IOException {
    confirmed("C", "T2", 400);
    open(shared);
    entry(
        "EUR",
        "C",
        euros,
        reference + "//BK1" + (information == null ? "" : "\n:86:" + information));

    assertThat(pay().contains(ORDER)).isEqualTo(outcome.equals("settles"));
    if (List.of("settles", "own", "item").contains(outcome)) {
      assertThat(proposed()).isEmpty();
      assertThat(items()).hasSize(outcome.equals("item") ? 1 : 0);
    } else {
      assertThat(ok("receipt list")).contains(outcome);
      approved("receipt confirm " + proposed());
      assertThat(pay()).contains(ORDER);
    }
  }

  @Test
  void aReferenceCountsInTheSupplementAndAtTheEndOfALongText() throws IOException {
    confirmed("C", "T2", 400);
    open("yes");
    entry("EUR", "C", 1000, "NONREF//BK1\nDEAL XT1\n:86:TRANSFER");
    entry(
        "EUR",
        "C",
        400,
        "NONREF//BK2\n:86:" + "AS AGREED WITH YOUR DEALERS BY TELEPHONE \n".repeat(4) + "DEAL XT2");
    assertThat(pay()).hasSize(2);
  }

  @Test
  void oneCommandConfirmsMoreProposalsThanOneApprovalHolds() throws IOException {
    open("yes");
    StringBuilder trades = new StringBuilder(TRADE_COLUMNS);
    StringBuilder lines = new StringBuilder();
    for (int number = 0; number < 70; number++) {
      for (String parties : List.of("A,C,buy", "C,A,sell")) {
        trades.append("G%d,%s,EUR,USD,4,5,1.25,2027-01-11,%s,,\n".formatted(number, parties, DAY));
      }
      lines.append(
          ":61:270113C4,NTRFNONREF//BK%d\n:86:/ORDP/CCCCDEFF/REMI/%s\n"
              .formatted(number, "TEXT ".repeat(28)));
    }
    ok("trade import " + file(trades.toString()));
    ok("fixing run");
    ok(
        "bank import "
            + file(
                ":20:S\n:25:111111\n:28C:1/1\n:60F:C270113EUR0,\n"
                    + lines
                    + ":62F:C270113EUR280,\n-\n"));

    ok("receipt confirm " + proposed());
    ledger.approveAll();
    assertThat(legs()).filteredOn(one -> one.endsWith("received")).hasSize(70);
  }

  @Test
  void aCreditThatNamesATradeInTheOtherDirectionIsOnlyProposed() throws IOException {
    confirmed("C", "T2", -1000);
    open("no");
    entry("EUR", "C", 1000, "XT2//BK1\n:86:/ORDP/CCCCDEFF");

    assertThat(pay()).doesNotContain(ORDER);
    assertThat(ok("receipt list")).contains("names something else");
  }

  @Test
  void aReferenceOfTwoCounterpartiesNeedsThePayer() throws IOException {
    open("no");
    ours("B", "T2", 1000, ",");
    side("B", "A", "XT1", 1000, ",");
    at(DAY, "10:01");
    table("netting", "member,currency,cut_off,zone", "");
    importTables();
    ok("fixing run");
    entry("EUR", "C", 1000, "XT1//BK1");

    assertThat(ok("receipt list")).contains("B/T2-1 or C/T1-1", "several counterparties");
    assertThat(refused("receipt confirm " + proposed())).contains("several");
    entry("EUR", "C", 1000, "XT1//BK2\n:86:/ORDP/CCCCDEFF");
    assertThat(pay()).containsExactly(ORDER);
  }

  @Test
  void anEarlyPaymentOfAnotherTradeSettlesOnlyThatTrade() throws IOException {
    open("yes");
    String terms = ",EUR,USD,1000,1200,1.2,2027-01-11,2027-01-20,,\n";
    ok("trade import " + file(TRADE_COLUMNS + "T3,A,C,buy" + terms + "XT3,C,A,sell" + terms));
    entry("EUR", "C", 1000, "XT3//BK1\n:86:/ORDP/CCCCDEFF");
    assertThat(pay()).isEmpty();

    at(DAY.plusDays(7), "06:00");
    assertThat(tasks()).contains("receipt_overdue C/T1-1 EUR");
    assertThat(legs()).anyMatch(one -> one.matches("C/T3-1 EUR .* received"));
  }

  @Test
  void oneApprovalConfirmsManyProposals() throws IOException {
    confirmed("C", "T2", 1000);
    open("yes");
    entry("EUR", "C", 1000, "NONREF//BK1");
    entry("EUR", "C", 1000, "NONREF//BK2");

    assertThat(ok("receipt list")).contains("amount fits " + proposed().split(" ", -1)[1]);
    approved("receipt confirm " + proposed());
    assertThat(pay()).hasSize(2);
  }

  @Test
  void aWaitingConfirmationFailsOnceTheRealReceiptHasCome() throws IOException {
    open("yes");
    entry("EUR", "C", 1000, "MM1//BK1\n:86:/ORDP/CCCCDEFF/REMI/DEPOSIT");
    InMemoryLedger.Request request = request("receipt confirm " + proposed());
    entry("EUR", "C", 1000, "XT1//BK2");

    assertThat(ledger.approve(request)).isNotEqualTo("created");
    assertThat(items()).isEmpty();
    assertThat(ok("receipt list --own " + DAY)).contains("DEPOSIT");
  }

  @Test
  void otherBusinessIsCashAndCanStillBeApplied() throws IOException {
    open("yes");
    entry("USD", "C", 50_000, "INV1//BK1");
    entry("USD", "D", 50_001, "INV2//BK2");
    entry("EUR", "C", 1003, "INV3//BK3");
    assertThat(ok("receipt list --own " + DAY)).contains("(INV1)", "(INV2)", "(INV3)");
    assertThat(items()).isEmpty();

    approved(
        "receipt apply "
            + json("receipt list --own " + DAY).get(0).get("entry").asText()
            + " C/T1-1");
    assertThat(pay()).containsExactly(ORDER);
  }

  @Test
  void aCreditBeforeItsTradeIsMatchedLaterAndCanBeReversed() throws IOException {
    open("yes");
    entry("EUR", "C", 400, "XT2//BK1");
    confirmed("C", "T2", 400);
    ok("fixing run");
    assertThat(legs()).anyMatch(one -> one.endsWith("received"));

    entry("EUR", "RC", 400, "XT2//BK1");
    assertThat(pay()).isEmpty();
    assertThat(items()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"confirm,0", "dismiss,1"})
  void anEqualDebitHoldsAPayableUntilPeopleDecide(String decision, int orders) throws IOException {
    open("yes");
    entry("USD", "D", 500, "TREASURY//BK1");
    confirmed("C", "T2", 400);
    entry("EUR", "C", 400, "XT2//BK2");
    assertThat(pay()).isEmpty();
    assertThat(tasks()).contains("debit_unapplied C/T2-1 USD");

    approved("receipt " + decision + ' ' + proposed());
    assertThat(pay()).hasSize(orders);
    assertThat(proposed()).isEmpty();
  }

  @Test
  void aDebitThatMayBeAnOrdersStaysAnItem() throws IOException {
    open("yes");
    entry("EUR", "C", 1000, "XT1//BK1");
    pay();
    entry("USD", "D", 1250, "NONREF//BK2");
    assertThat(items()).hasSize(1);
  }

  @Test
  void aClaimStaysOwedAndStopsNothing() throws IOException {
    open("no");
    entry("EUR", "C", 985, "XT1//BK1");
    at(DAY, "16:01");
    assertThat(pay()).containsExactly(ORDER);
    assertThat(tasks()).containsExactly("claim_open C/T1-1 EUR");

    entry("EUR", "RC", 985, "XT1//BK1");
    assertThat(tasks()).containsExactly("receipt_overdue C/T1-1 EUR");
  }

  @Test
  void aToleranceNeedsTwoPeople() throws IOException {
    open("no");
    nostroTerms("no", "50");
    ledger.guardImports();
    run("table import " + folder.resolve("tables"));
    assertThat(ledger.awaitingApproval())
        .anyMatch(row -> row.note().contains("claim tolerance 50"));
    assertThat(desk().timetable().claimTolerance("EUR")).isEqualTo(1500);

    nostroTerms("perhaps", "");
    assertThat(refused("table import " + folder.resolve("tables"))).contains("yes or no");
  }

  @Test
  void aCreditThatAHeldCorrectionLacksReleasesNothing() throws IOException {
    confirmed("C", "T2", 400);
    open("no");
    String statement =
        ":20:S\n:25:111111\n:28C:1/1\n:60F:C270113EUR0,\n:61:270113C400,NTRFXT2//BK1\n:61:270113C%s\n:62F:C270113EUR%d,\n-\n";
    ok("bank import " + file(statement.formatted("1000,NTRFXT1//BK2", 1400)));
    run("bank import " + file(statement.formatted("7,NTRFINV1//BK3", 407)));
    assertThat(pay()).containsExactly("C/USD/T2-1-C 500");
    assertThat(json("fixing run").toString()).contains("the bank disputes it");

    ledger.approve(request("bank item dismiss " + item()));
    assertThat(pay()).contains(ORDER);
  }

  @Test
  void onlyTheDifferenceOfACorrectedCreditIsMissing() throws IOException {
    open("no");
    String statement =
        ":20:S\n:25:111111\n:28C:1/1\n:60F:C270113EUR0,\n:61:270113C%1$d,NTRFXT1//BK1\n:62F:C270113EUR%1$d,\n-\n";
    ok("bank import " + file(statement.formatted(1000)));
    assertThat(ok("bank import " + file(statement.formatted(900))))
        .contains("100.00 EUR of C is disputed");
    assertThat(pay()).isEmpty();
    assertThat(json("fixing run").toString()).contains("EUR 100.00 of the credit");
  }

  @ParameterizedTest
  @CsvSource({
    "C-N270113-1, 400, C/N270113-1 EUR 400 received",
    "C-N270113-1, 1000, C/N270113-1 EUR 1000 received",
    "N270113-1, 400, ''",
    "N270113-1, 1000, ''"
  })
  void ourNettingReferenceNamesOneCounterparty(String reference, long eurosOfC, String received)
      throws IOException {
    table(
        "netting",
        "member,currency,cut_off,zone",
        "B,EUR,10:00,UTC\nB,USD,10:00,UTC\nC,EUR,10:00,UTC\nC,USD,10:00,UTC");
    importTables();
    confirmed("C", "T2", eurosOfC);
    agreedNet();
    entry("EUR", "C", eurosOfC, reference + "//BK1");

    assertThat(String.join(", ", legs().stream().filter(one -> one.endsWith("received")).toList()))
        .isEqualTo(received);
    assertThat(json("receipt list")).hasSize(received.isEmpty() ? 1 : 0);
  }

  @ParameterizedTest
  @CsvSource({"AAAAFF0125CCCCFF, apply ITEM C/T1-1, 0", "MANUAL1, dismiss ITEM, 1"})
  void anEqualDebitOnTheDesksOwnNostroHoldsAnApprovedOrder(
      String reference, String decision, int orders) throws IOException {
    open("no");
    ledger.approveAll();
    entry("USD", "D", 1250, reference + "//BK1");
    entry("EUR", "C", 1000, "XT1//BK2");
    assertThat(pay()).isEmpty();
    assertThat(tasks()).containsExactly("debit_unapplied C/T1-1 USD");

    approved("receipt " + decision.replace("ITEM", item()));
    assertThat(pay()).hasSize(orders);
    assertThat(tasks()).isEmpty();
  }
}
