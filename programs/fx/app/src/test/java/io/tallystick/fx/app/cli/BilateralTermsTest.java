package io.tallystick.fx.app.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.fx.bilateral.desk.BilateralDesk;
import io.tallystick.fx.bilateral.messages.IncomingAdvices;
import io.tallystick.fx.formats.file.FileCapture;
import io.tallystick.fx.formats.fix.FixBank;
import io.tallystick.fx.formats.fix.VenueOfA;
import io.tallystick.program.memory.InMemoryLedger;
import io.tallystick.tables.ReadOptions;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Settlement terms, other systems and refused messages. A buys 1,000 euros, and may pay first. */
class BilateralTermsTest extends OwnDesk {
  private static final String STANDARD = "57J:/NOSI/SSIS";
  private static final String CLS = "57A:CLSBUS33";
  private static final String PAID = "C/USD/T1-1-C 1250";

  @BeforeEach
  void raiseLimits() throws IOException {
    table(
        "members",
        "member,name,aggregate_limit_usd,bic",
        "A,Bank A,,AAAADEFF\nB,Bank B,1000000,BBBBDEFF\nC,Bank C,1000000,CCCCDEFF");
    importTables();
  }

  /** A counterparty's MT300, in which a tilde ends a line. A change names XT1. */
  private int mt300(String bank, String kind, String reference, String theirs, String ours)
      throws IOException {
    String message =
        ":15A:~:20:%s~:21:XT1~:22A:%s~:82A:%sDEFF~:87A:AAAADEFF~:15B:~:30T:20270111~:30V:20270113~:36:1,25~:32B:USD1250,~:%s~:33B:EUR1000,~:%s~"
            .formatted(reference, kind, bank.repeat(4), theirs, ours);
    return run("trade import " + file(message.replace('~', '\n')));
  }

  private void confirmedByC(String id, String agent) throws IOException {
    ours("C", id, 1000, ",");
    assertThat(mt300("C", "NEWT", "X" + id, agent, STANDARD)).as(text).isZero();
  }

  private int marked(String id, String change, String system) throws IOException {
    return run(
        "trade import "
            + file(
                "settled_elsewhere,"
                    + TRADE_COLUMNS
                    + "%s,%s,A,C,buy,EUR,USD,1000,1250,1.25,2027-01-11,%s,%s"
                        .formatted(system, id, DAY, change)));
  }

  private List<String> refusals() throws IOException {
    return rows(json("refusal list").get("refusals"), "id");
  }

  @AfterEach
  void aSnapshotKeepsTheTasks() throws IOException {
    List<String> before = tasks();
    assertThat(desk().save()).isTrue();
    assertThat(tasks()).isEqualTo(before);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # bank | its dollars go to            | our euros go to      | differs
          C | 57J:/NOSI/SSIS                    | 57J:/NOSI/SSIS       | false
          C | 57A:/2C~CCCCDEFFXXX               | 57A:/111111~NOSTDEFF | false
          C | 57A:/C/2 c~CCCCDEFF               | 57A:NOSTDEFFXXX      | false
          C | 57A://FW021000021~CCCCDEFF        | 57D:UNKNOWN          | false
          C | 57J:/ABIC/UKWN~/NAME/BANK C       | 57J:/NOSI/UKWN       | false
          C | 57J:/ABIC/CCCCDEFF~/ACCT/2C       | 57J:/NOSI/SSIS       | false
          C | 57J:/ABIC/CCCCDEFF~/ACCT/99       | 57J:/NOSI/SSIS       | true
          C | 57A:/99~CCCCDEFF                  | 57J:/NOSI/SSIS       | true
          C | 57A:CCCCDEFF100                   | 57J:/NOSI/SSIS       | true
          C | 57J:/NOSI/SSIS                    | 57A:OTHRDEFF         | true
          C | 57J:/NOSI/NETS                    | 57J:/NOSI/NETS       | true
          C | 57A:CLSBUS33                      | 57A:CLSBUS33         | true
          B | 57J:/NOSI/NETS                    | 57J:/NOSI/NETS       | false
          B | 57J:/NOSI/SSIS                    | 57J:/NOSI/SSIS       | false
          B | 57A:/2B~BBBBDEFF                  | 57A:NOSTDEFF         | true
          """)
  void theirTermsAreComparedWithOurTables(String bank, String theirs, String ours, boolean differs)
      throws IOException {
    ours(bank, "T1", 1000, ",");
    assertThat(mt300(bank, "NEWT", "XT1", theirs, ours)).as(text).isZero();
    at(DAY, "10:01");
    advice("ADV1", "", 1000, -1250);

    assertThat(pay()).hasSize(differs ? 0 : 1);
    assertThat(tasks().contains("settlement_differs A/T1")).isEqualTo(differs);
  }

  @Test
  void aDifferenceIsAcceptedOnceForAnInstruction() throws IOException {
    confirmedByC("T1", "57A:/998877~OTHRUS33");
    approved("trade accept A/T1");
    confirmedByC("T2", "57A:/998877~OTHRUS33XXX");
    confirmedByC("T3", "57A:/998878~OTHRUS33");

    assertThat(pay()).containsExactly(PAID, "C/USD/T2-1-C 1250");
    assertThat(orders())
        .allSatisfy(
            one -> assertThat(one.order().toString()).contains("2C").doesNotContain("OTHRUS33"));
  }

  @Test
  void aCorrectionEndsADifferenceAndARepeatDoesNotRestoreIt() throws IOException {
    confirmedByC("T1", "57A:OTHRUS33");
    mt300("C", "AMND", "X2", STANDARD, STANDARD);
    confirmedByC("T1", "57A:OTHRUS33");

    assertThat(pay()).containsExactly(PAID);
  }

  @ParameterizedTest
  @CsvSource({"NEWT, XT1", "AMND, X2"})
  void anImportThatEndsAfterItsFirstRequestHasRecordedTheirMark(String kind, String reference)
      throws IOException {
    ours("C", "T1", 1000, ",");
    if (kind.equals("AMND")) {
      mt300("C", "NEWT", "XT1", STANDARD, STANDARD);
    }
    ledger.loseAnswerAfter(0);
    assertThat(mt300("C", kind, reference, CLS, CLS)).isNotZero();

    assertThat(pay()).isEmpty();
    assertThat(tasks()).contains("settlement_differs A/T1");
  }

  @Test
  void theirMarkIsAcceptedForOneTradeOnly() throws IOException {
    confirmedByC("T1", CLS);
    confirmedByC("T2", CLS);
    approved("trade accept A/T1");

    assertThat(pay()).containsExactly(PAID);
  }

  @Test
  void theirAmendmentToClsHoldsAnApprovedOrderUntilTwoPeopleRouteIt() throws IOException {
    confirmedByC("T1", STANDARD);
    ok("fixing run");
    ledger.approveAll();
    mt300("C", "AMND", "X2", CLS, CLS);
    assertThat(ok("fixing run")).contains("fx trade route A/T1 cls");

    approved("trade route A/T1 cls");

    assertThat(pay()).isEmpty();
    assertThat(tasks()).isEmpty();
    assertThat(ok("trade show A/T1")).contains("in CLS");
  }

  @Test
  void theirMarkIsDecidedBeforeAWriteOffCouldKeepTheTradeAtTheDesk() throws IOException {
    confirmedByC("T1", CLS);
    ok("fixing run");
    at(DAY.plusDays(1), "12:00");

    assertThat(ok("fixing run")).contains("has not paid").doesNotContain("write-off");
    assertThat(refused("fixing write-off C/T1-1 EUR")).contains("settlement_differs");
    approved("trade route A/T1 cls");

    assertThat(pay()).isEmpty();
    assertThat(tasks()).isEmpty();
  }

  @Test
  void aDifferenceAfterSettlementKeepsNoTradeInMemory() throws IOException {
    confirmedByC("T1", STANDARD);
    ok("fixing run");
    receive("C", "EUR", 1000, "");
    assertThat(pay()).containsExactly(PAID);
    assertThat(mt300("C", "AMND", "X2", "57A:OTHRUS33", STANDARD)).as(text).isZero();
    ok("fixing run");

    at(DAY.plusDays(12), "12:00");
    ok("fixing run");

    assertThat(legs()).isEmpty();
  }

  @Test
  void theTableDecidesAtCaptureAndAnAmendmentInheritsThat() throws IOException {
    confirmed("C", "T1", 1000);
    table("settled-elsewhere", "member,currency,system", "C,EUR,CLS\nC,USD,cls");
    importTables();
    confirmed("C", "T2", 400);
    table("settled-elsewhere", "member,currency,system", "C,EUR,CLS");
    importTables();
    confirmed("C", "T3", 800, "amend,T2");
    confirmed("C", "T4", 80);

    assertThat(pay()).containsExactlyInAnyOrder(PAID, "C/USD/T4-1-C 100");
    assertThat(ok("net show")).contains("800.00 elsewhere");
    assertThat(messages("C")).contains("EUR800,00 :57A:CLSBUS33");
  }

  @Test
  void ourMarkNeedsNoConfirmationAndItsTradeLeavesTheMemory() throws IOException {
    assertThat(marked("T1", ",", "other")).isZero();
    theirs("C", "T1", 1000, ",");
    marked("T2", ",", "CLS");
    assertThat(pay()).isEmpty();
    assertThat(tasks()).isEmpty();

    at(DAY.plusDays(12), "12:00");
    ok("fixing run");

    assertThat(desk().book().size()).isZero();
  }

  @ParameterizedTest
  @CsvSource({"T2, 'amend,T1'", "T1, ','"})
  void ourLaterMarkOnlyHoldsTheTrade(String id, String change) throws IOException {
    confirmed("C", "T1", 1000);
    marked(id, change, "cls");

    assertThat(tasks()).containsExactly("settlement_differs A/T1", "fixing_held C/T1-1 USD");
  }

  @Test
  void aTradeCanReturnToTheDeskButNotLeaveItAfterAnOrder() throws IOException {
    marked("T1", ",", "cls");
    theirs("C", "T1", 1000, ",");
    approved("trade route A/T1 here");
    ok("fixing run");
    ledger.approveAll();
    InMemoryLedger.Request late = request("trade route A/T1 cls");
    ok("fixing run");

    assertThat(ledger.approve(late)).isNotEqualTo("created");
    assertThat(refused("trade route A/T1 cls")).contains("trade_ordered");
    assertThat(pay()).containsExactly(PAID);
  }

  @ParameterizedTest
  @CsvSource({"trade affirm A/T1", "refusal dismiss ID"})
  void aRefusedAmendmentHoldsUntilTwoPeopleOverrideItAndItsRepeatHoldsNothing(String override)
      throws IOException {
    confirmedByC("T1", STANDARD);
    assertThat(mt300("C", "AMND", "X2", STANDARD, "17F:Y")).isOne();
    assertThat(pay()).isEmpty();
    String id = refusals().get(0);
    assertThat(tasks()).containsExactly("message_refused " + id, "fixing_held C/T1-1 USD");

    approved(override.replace("ID", id));
    mt300("C", "AMND", "X2", STANDARD, "17F:Y");

    assertThat(pay()).containsExactly(PAID);
  }

  @Test
  void ourUnreadableAmendmentHoldsUntilALaterOneWithdrawsIt() throws IOException {
    confirmed("C", "T1", 1000);
    assertThat(marked("T2", "amend,T1", "maybe")).isOne();
    ours("C", "T1", 1000, ",");
    assertThat(pay()).isEmpty();

    ours("C", "T3", 1000, "amend,T1");

    assertThat(refusals()).isEmpty();
    assertThat(pay()).containsExactly(PAID);
  }

  @Test
  void aCancellationThatWasRefusedBeforeItsTradeCameHoldsIt() throws IOException {
    assertThat(mt300("C", "CANC", "X2", STANDARD, STANDARD)).isOne();
    confirmedByC("T1", STANDARD);

    assertThat(pay()).isEmpty();
  }

  @Test
  void aFolderHoldsNoTradeOfAnotherBank() throws IOException {
    confirmed("C", "T1", 1000);
    BilateralDesk desk = desk();
    new FileCapture(desk, new IncomingAdvices(desk))
        .capture(
            file("party,action,replaces\nC,cancel,XT1\nC\n"),
            Optional.of("B"),
            ReadOptions.AUTOMATIC)
        .close();

    assertThat(refusals()).hasSize(2);
    assertThat(pay()).containsExactly(PAID);
  }

  @Test
  void bothPeopleSeeARefusedConfirmationBeforeTheyAffirm() throws IOException {
    ours("C", "T1", 1000, ",");
    mt300("C", "NEWT", "XT1", STANDARD, "17F:Y");
    String warning = "Warning: the desk has refused the message XT1 from C (non_deliverable";

    assertThat(ok("fixing run")).contains(warning);
    assertThat(ok("trade affirm A/T1")).contains(warning);
    assertThat(ledger.awaitingApproval()).anyMatch(row -> row.note().contains(warning));

    confirmedByC("T1", STANDARD);
    assertThat(refusals()).isEmpty();
  }

  private static String report(String reference, long euros) {
    return FixBank.report(reference, 1, euros, "C")
        .replace("20261110", "20270111")
        .replace("20261112", "20270113")
        .replace("31=1.1", "31=1.25");
  }

  @Test
  void aReportByFixCanMarkATradeAndItsRefusedChangeHoldsOne() throws Exception {
    String amendment = report("T3", 1000).replace("487=0", "487=2 572=T1");
    List<String> answers =
        VenueOfA.send(
            desk(),
            report("T1", 1000),
            report("T2", 400).replace("453=1", "453=2 448=CLSBUS33 447=B 452=21"),
            amendment.replace("448=C", "448=X"));
    theirs("C", "T1", 1000, ",");
    theirs("C", "T2", 400, ",");

    assertThat(answers).anyMatch(answer -> answer.contains("member_unknown"));
    assertThat(tasks())
        .containsExactly("message_refused " + refusals().get(0), "fixing_held C/T1-1 USD");

    VenueOfA.send(desk(), amendment);
    assertThat(pay()).containsExactly(PAID);
  }

  @Test
  void theApproverOfARunSeesAnAcceptedDifference() throws IOException {
    confirmedByC("T1", "57A:/998877~OTHRUS33");
    confirmedByC("T2", STANDARD);
    approved("trade accept A/T1");
    ok("fixing run");

    assertThat(ledger.awaitingApproval())
        .anyMatch(row -> row.note().contains("overridden settlement terms, USD 1,250.00: C/T1-1."));
  }

  @Test
  void theTermsOfAReissuedConfirmationAreComparedOnceItIsAffirmed() throws IOException {
    confirmedByC("T1", STANDARD);
    mt300("C", "CANC", "X2", STANDARD, STANDARD);
    mt300("C", "NEWT", "X3", CLS, CLS);
    approved("trade affirm A/T1");
    assertThat(tasks()).containsExactly("settlement_differs A/T1", "fixing_held C/T1-1 USD");
  }
}
