package io.tallystick.fx.app.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.fx.bilateral.desk.BilateralAccounts;
import io.tallystick.fx.bilateral.pay.PayableOrders;
import io.tallystick.nostro.desk.OverdueAlarms;
import io.tallystick.nostro.money.BankTables;
import io.tallystick.nostro.order.RecallCase;
import io.tallystick.nostro.reconcile.NostroFunds;
import io.tallystick.nostro.table.Nostro;
import io.tallystick.program.cli.ProgramContext;
import io.tallystick.program.cli.ServerLog;
import io.tallystick.program.memory.InMemoryLedger;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Recorded funding and recalls at a bank's own desk. */
final class TreasuryStepsTest extends PayingDesk {
  private static final String RECORD = "funding record USD 1250 " + DAY + " --reference F1";

  /** Two accounts without a credit line. */
  private void accounts(boolean isShared) throws IOException {
    table(
        "nostros",
        "nostro,currency,use,bic,account,own_bic,zone,from,opening_balance,shared",
        "EUR-1,EUR,fx,NOSTDEFF,111111,AAAADEFF,UTC,2027-01-04,0,%1$s\nUSD-1,USD,fx,NOSTDEFF,222222,AAAADEFF,UTC,2027-01-04,0,%1$s"
            .formatted(isShared ? "yes" : "no"));
    importTables();
  }

  /** One command and one approval. */
  private void once(String line) {
    assertThat(ledger.approve(request(line))).isEqualTo("created");
  }

  private long cash() throws IOException {
    BankTables tables = place().rules(ledger).banks();
    Nostro nostro = tables.payingFrom("USD", Nostro.Use.FX).orElseThrow();
    return new NostroFunds(new PayableOrders(desk()).money()).cash(nostro, tables) / 100;
  }

  /** A statement with a credit of USD 1,250 from a BIC, or from no stated payer. */
  private void line(String payer) throws IOException {
    entry("USD", "C", 1250, "NONREF" + (payer.isEmpty() ? "" : "\n:86:/ORDP//BIC/" + payer));
  }

  private void notice(String payer) throws IOException {
    ok(
        "bank import "
            + file(
                "{1:F01AAAADEFFAXXX0000000000}{2:I910NOSTDEFFXXXXN}{4:\n:20:N1\n:21:NONREF\n:25:222222\n:32A:270113USD1250,\n%s-}"
                    .formatted(payer.isEmpty() ? "" : ":52A:" + payer + '\n')));
  }

  /** No item is open, and the books have the bank's balance. */
  private void assertCountedOnce(long dollars) throws IOException {
    assertThat(items()).isEmpty();
    assertThat(cash()).isEqualTo(dollars);
    assertThat(ledger.balance(BilateralAccounts.of("A", "USD")).net()).isEqualTo(dollars * 100);
  }

  @Test
  void fundingReleasesAnOrderFromItsValueDate() throws IOException {
    accounts(false);
    confirmed("C", "T1", 1000);
    once("funding record USD 2000 " + DAY.plusDays(1) + " --reference F2");
    assertThat(pay()).isEmpty();

    InMemoryLedger.Request request = request(RECORD);
    assertThat(requests()).contains("1250.00 USD for the nostro account USD-1", DAY.toString());
    assertThat(round()).isEmpty();
    ledger.approve(request);
    assertThat(round()).containsExactly(FIRST);
    assertThat(ok(RECORD)).contains("the funding F1 is recorded");
    assertThat(refused(RECORD.replace("1250", "1251"))).contains("has another amount");
    assertThat(cash()).isZero();

    at(DAY.plusDays(1), "00:01");
    assertThat(cash()).isEqualTo(2000);
  }

  static List<Arguments> reports() {
    List<Arguments> all = new ArrayList<>();
    for (String payer : List.of("", "AAAADEFF", "LENDGB2L")) {
      for (String steps :
          List.of(
              "approve line notice",
              "approve notice line",
              "line approve",
              "notice approve line")) {
        all.add(Arguments.of(steps, payer, true));
        all.add(Arguments.of(steps, payer, false));
      }
    }
    return all;
  }

  @ParameterizedTest
  @MethodSource("reports")
  void theBanksReportsConfirmItAndNeverCountItTwice(String steps, String payer, boolean isShared)
      throws IOException {
    accounts(isShared);
    InMemoryLedger.Request request = request(RECORD);
    long expected = 0;
    for (String step : steps.split(" ", -1)) {
      switch (step) {
        case "line" -> line(payer);
        case "notice" -> notice(payer);
        default -> {
          assertThat(ledger.approve(request)).isEqualTo("created");
          expected = 1250;
        }
      }
      assertThat(cash()).as(step).isEqualTo(expected);
    }
    ok("fixing run");
    assertCountedOnce(1250);

    at(DAY.plusDays(1), "20:00");
    entry("USD", "C", 7, "A/own");
    assertCountedOnce(1257);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aCreditThatIsLoadedAlreadyRefusesIt(boolean isShared) throws IOException {
    accounts(isShared);
    notice("AAAADEFF");

    assertThat(refused(RECORD)).contains("the bank's credit", "--further");
    request(RECORD + " --further");
    assertThat(requests()).contains("two payments");
    ledger.approveAll();
    assertThat(refused(RECORD.replace("F1", "F2"))).contains("--further");
    ok("fixing run");
    assertThat(cash()).isEqualTo(2500);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void peopleDecideWhetherACounterpartysCreditIsTheFunding(boolean isShared) throws IOException {
    accounts(isShared);
    once(RECORD);
    receive("B", "USD", 1250, "loan");
    assertThat(cash()).isEqualTo(1250);

    once(isShared ? "receipt dismiss " + item() : "bank item match " + item() + " F1");
    assertCountedOnce(1250);
  }

  @Test
  void anEqualReceiptSettlesItsTradeAndConfirmsNoFunding() throws IOException {
    accounts(false);
    confirmed("C", "T1", -1000);
    ok("fixing run");
    once(RECORD);

    entry("USD", "C", 1250, "T1");
    assertThat(legs()).anyMatch(leg -> leg.matches("C/T1-1 USD 1250 (received|settled)"));
    assertThat(cash()).isEqualTo(2500);
    at(DAY.plusDays(1), "06:00");
    assertThat(items()).containsExactly("1250 no");
  }

  @Test
  void aDismissalEndsTheRequestThatItWouldRepeat() throws IOException {
    accounts(true);
    InMemoryLedger.Request request = request(RECORD);
    line("");
    once("receipt dismiss " + item());

    assertThat(ledger.approve(request)).isNotEqualTo("created");
    assertThat(refused(RECORD)).contains("has replaced the funding F1");
    assertCountedOnce(1250);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void itsAbsenceIsAnAlarmUntilItArrivesOrIsCancelled(boolean arrives) throws IOException {
    accounts(true);
    once(RECORD);
    entry("USD", "C", 7, "A/own");
    assertThat(items()).as("the day may have a further statement").isEmpty();

    at(DAY.plusDays(1), "06:00");
    assertThat(cash()).isEqualTo(7);
    assertThat(ok("bank item list")).contains("no statement has the funding F1");
    StringWriter log = new StringWriter();
    PrintWriter out = new PrintWriter(log, true);
    ProgramContext context = new ProgramContext(out, out, options -> ledger, this::now, Map.of());
    new OverdueAlarms(
            ledger, new PayableOrders(desk()).bank(), this::now, new ServerLog(context, "fx", true))
        .run();
    assertThat(log.toString()).contains("pay_in_overdue");

    if (arrives) {
      line("");
    } else {
      once("bank item reopen " + item());
    }
    assertCountedOnce(arrives ? 1257 : 7);
  }

  @Test
  void aDaysLineDoesNotHideTheMissingFundingOfTheDayBefore() throws IOException {
    accounts(false);
    once(RECORD);
    once("funding record USD 1250 " + DAY.plusDays(1) + " --reference F2");
    at(DAY.plusDays(1), "20:00");
    line("AAAADEFF");

    assertThat(ok("bank item list")).contains("funding F1").doesNotContain("F2");
    assertThat(cash()).isEqualTo(1250);
  }

  @Test
  void aRoundSendsAnApprovedRecallAndItsCancellationRefunds() throws IOException {
    confirmed("C", "T1", 1000);
    pay();
    InMemoryLedger.Request request = request("bank order recall C/USD/T1-1-C");
    assertThat(rows(json("bank order list"), "recall")).containsExactly("awaiting_approval");
    ledger.approve(request);
    ok("fixing run");
    String caseId = RecallCase.id(orders().get(0).name(), 1);
    assertThat(place().bank().resolve("out/recall-C-USD-" + caseId + ".xml")).exists();

    assertThat(answerRecall("PDCR")).contains("1 answer");
    assertThat(ok("bank order list")).contains("pending");
    answerRecall("CNCL");
    assertThat(rows(json("bank order list"), "state", "refunded", "recall"))
        .containsExactly("rejected 125000");
  }
}
