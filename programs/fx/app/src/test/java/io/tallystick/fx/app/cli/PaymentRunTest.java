package io.tallystick.fx.app.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.fx.bilateral.event.FixingName;
import io.tallystick.fx.bilateral.pay.PayableOrders;
import io.tallystick.nostro.payout.PayOutFolders;
import io.tallystick.program.cli.ProgramContext;
import io.tallystick.program.cli.ServerLog;
import io.tallystick.program.inbox.MemberFolders;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PaymentRunTest extends PayingDesk {
  private static final String REQUEST = "payment request USD " + DAY;

  private void times(String runsAt, String ordersAt) throws IOException {
    table(
        "currencies",
        "currency,cut_off,zone,instalments,runs_at,orders_at",
        "EUR,16:00,UTC,,,\nUSD,16:00,UTC,,%s,%s".formatted(runsAt, ordersAt));
  }

  private void instructionOfC(String route) throws IOException {
    table(
        "settlement-instructions",
        "member,currency,bic,agent,intermediary,account",
        "B,USD,BBBBDEFF,,,2B\nC,USD,CCCCDEFF," + route);
  }

  private void importEmptyStatement(int number, String day) throws IOException {
    String statement = ":20:E%1$d\n:25:222222\n:28C:%1$d/1\n:60F:C%2$sUSD0,\n:62F:C%2$sUSD0,\n-\n";
    ok("bank import " + file(statement.formatted(number, day)));
  }

  private String orderFile() throws IOException {
    return Files.readString(MemberFolders.visible(place().bank().resolve("out")).get(0))
        .replaceAll(">\\s+<", "><");
  }

  @Test
  void oneSmallRequestCoversMoreOrdersThanControlHasRows() throws IOException {
    grossTrades(300, DAY);
    assertThat(round()).isEmpty();
    assertThat(ledger.awaitingApproval()).hasSize(3);
    assertThat(requests())
        .contains("USD 150,000.00 in 300 orders", "2027-01-13 16:00 UTC", "to C, account 2C");

    assertThat(pay()).hasSize(300).doesNotHaveDuplicates();
    assertThat(tasks()).isEmpty();
  }

  @Test
  void theListOfOrdersFollowsTheirRun() throws IOException {
    confirmed("C", "T1", 1000);
    round();
    assertThat(ok("bank order list --json")).contains("awaiting_approval");
    ledger.declineAll();
    assertThat(ok("bank order list --json")).contains("not_approved");
    approved(REQUEST + " --again");
    assertThat(ok("bank order list --json")).contains("\"approved\"");
  }

  @Test
  void oneRunWaitsAndNothingJoinsIt() throws IOException {
    confirmed("C", "T1", 1000);
    round();
    confirmed("C", "T2", 400);

    assertThat(tasks()).containsExactly("awaiting_approval C/T1-1 USD", "not_requested C/T2-1 USD");
    assertThat(refused(REQUEST)).contains("run_waiting");
    ok("fixing pay C/T1-1 USD");
    assertThat(ledger.waiting()).hasSize(1);
    assertThat(pay()).containsExactly(FIRST);
    assertThat(pay()).containsExactly(FIRST, SECOND);
  }

  @Test
  void aChangedInstructionDropsOnlyItsOrderAndTheNextApproverSeesIt() throws IOException {
    confirmed("C", "T1", 1000);
    pay();
    agreedNetWithAnotherId();
    confirmed("C", "T2", 400);
    round();
    instructionOfC("AGNTUS33,,2C");
    importTables();

    assertThat(round()).containsExactly(FIRST, "B/USD/N270113-1-B 1250");
    assertThat(requests())
        .contains(
            "agent AGNTUS33",
            "Warning: changed instruction",
            "Changed since an earlier request, USD 500.00: C/T2-1");
    assertThat(pay()).hasSize(3).endsWith(SECOND);
  }

  private void agreedNetWithAnotherId() throws IOException {
    confirmed("B", "T9", 1000);
    at(DAY, "11:01");
    round();
    advice("ADV1", "", 1000, -1250);
  }

  @Test
  void anOrderThatTwoRunsNameIsBookedOnce() throws IOException {
    twoTrades();
    round();
    ledger.declineAll();
    assertThat(refused(REQUEST)).contains("request_declined");
    assertThat(refused("fixing pay C/T1-1 USD")).contains("request_declined");
    request(REQUEST + " --again --without C/T2-1");

    assertThat(pay()).containsExactly(FIRST);
    assertThat(tasks()).containsExactly("request_declined C/T2-1 USD");
    request(REQUEST + " --again");
    assertThat(pay()).containsExactly(FIRST, SECOND);
  }

  @Test
  void theApprovalOfARunDoesNotCoverTheNextAttempt() throws IOException {
    confirmed("C", "T1", 1000);
    pay();
    approved("bank order reject T1-1-C");
    request("fixing pay C/T1-1 USD");

    assertThat(round()).containsExactly(FIRST);
  }

  @Test
  void theApproverSeesOverrides() throws IOException {
    ours("B", "T1", 1000, ",");
    approved("trade affirm A/T1");
    at(DAY, "11:01");
    round();
    approved("fixing agree " + NET);
    round();

    assertThat(requests())
        .contains(
            "Agreed by two people, USD 1,250.00: " + NET,
            "With an affirmed trade, USD 1,250.00: " + NET);
  }

  @Test
  void runsAreRequestedAtTheirTimesOrOnDemand() throws IOException {
    times("08:00/12:00", "");
    importTables();
    confirmed("C", "T1", 1000);
    assertThat(pay()).isEmpty();
    assertThat(tasks()).isEmpty();
    at(DAY, "08:00");
    assertThat(pay()).containsExactly(FIRST);

    confirmed("C", "T2", 400);
    assertThat(pay()).containsExactly(FIRST);
    at(DAY, "12:05");
    assertThat(pay()).containsExactly(FIRST, SECOND);

    confirmed("C", "T3", 800);
    assertThat(tasks()).containsExactly("not_requested C/T3-1 USD");
    approved(REQUEST);
    assertThat(round()).hasSize(3);
  }

  @Test
  void aPayableThatIsLeftOutWaitsForAPerson() throws IOException {
    times("08:00", "");
    importTables();
    twoTrades();
    round();
    approved(REQUEST + " --without C/T2-1");
    at(DAY, "08:01");

    assertThat(pay()).containsExactly(FIRST);
    assertThat(tasks()).containsExactly("request_declined C/T2-1 USD");
  }

  @Test
  void anOrderThatWasRequestedAloneJoinsNoRun() throws IOException {
    times("08:00", "");
    importTables();
    twoTrades();
    round();
    request("fixing pay C/T1-1 USD");
    at(DAY, "08:01");
    round();

    assertThat(requests()).contains("USD 500.00 in 1 order");
    assertThat(pay()).containsExactly(FIRST, SECOND);
  }

  @Test
  void aRunIsRequestedOnceAFullControlHasRoom() throws IOException {
    times("08:00", "");
    importTables();
    grossTrades(86, DAY);
    round();
    PayableOrders payables = new PayableOrders(desk());
    for (int number = 1; number <= 85; number++) {
      payables.pay(
          new FixingName("C", "G" + number, 1),
          "USD",
          PayOutFolders.ofBank(place().bank()),
          "anna");
    }
    at(DAY, "08:01");

    assertThat(pay()).hasSize(85);
    assertThat(pay()).hasSize(86);
  }

  @Test
  void approvedOrdersLeaveAtTheCurrencysTime() throws IOException {
    times("", "14:00");
    importTables();
    confirmed("C", "T1", 1000);

    assertThat(pay()).isEmpty();
    assertThat(tasks()).isEmpty();
    assertThat(refused("fixing pay C/T1-1 USD")).contains("order_scheduled");
    at(DAY, "14:00");
    assertThat(round()).containsExactly(FIRST);
  }

  /** An order from before that day would be in no opening balance, and never reconcile. */
  @Test
  void noOrderLeavesBeforeTheNostroAccountsFirstDay() throws IOException {
    Path nostros = folder.resolve("tables/nostros.csv");
    Files.writeString(
        nostros, Files.readString(nostros).replace("2027-01-04", DAY.plusDays(1).toString()));
    importTables();
    grossTrades(1, DAY.plusDays(1));

    assertThat(pay()).isEmpty();
    assertThat(tasks()).isEmpty();
    at(DAY.plusDays(1), "00:00");
    assertThat(round()).containsExactly("C/USD/G1-1-C 500");
  }

  @Test
  void anOrderCountsInTheReconciliationFromTheDateThatItStates() throws IOException {
    grossTrades(1, DAY.plusDays(1));
    assertThat(pay()).hasSize(1);

    importEmptyStatement(1, "270113");
    assertThat(run("bank reconcile USD")).as("%s", text).isZero();

    at(DAY.plusDays(1), "20:00");
    importEmptyStatement(2, "270114");
    assertThat(run("bank reconcile USD")).isOne();
    assertThat(text).contains("order not executed: C/USD/G1-1-C");
  }

  @ParameterizedTest
  @CsvSource({"noon, '', runs_at", "'', 16:00, orders_at", "'', 09:00/10:00, orders_at"})
  void unusableTimesAreRefused(String runsAt, String ordersAt, String column) throws IOException {
    times(runsAt, ordersAt);

    assertThat(run("table import " + folder.resolve("tables"))).isNotZero();
    assertThat(text).contains(column);
  }

  @Test
  void anIntermediaryNeedsAnAgentAndASecondPerson() throws IOException {
    String command = "table import " + folder.resolve("tables");
    instructionOfC(",INTMUS33,2C");
    assertThat(run(command)).isNotZero();
    assertThat(text).contains("state the agent too");
    instructionOfC("AGNTUS33,,2C");
    importTables();
    instructionOfC("AGNTUS33,INTMUS33,2C");
    ledger.guardImports();
    run(command);

    assertThat(requests()).contains("through INTMUS33");
  }

  @Test
  void anOrderQuotesTheCommonReferenceAndKeepsItsContent() throws IOException {
    instructionOfC("AGNTUS33,INTMUS33,2C");
    importTables();
    confirmed("C", "T1", 1000);
    pay();
    String written = orderFile();
    instructionOfC(",,9C");
    importTables();
    ok("fixing pay C/T1-1 USD");

    assertThat(messages("C")).contains(":22C:AAAAFF0125CCCCFF");
    assertThat(written)
        .contains(
            "<EndToEndId>AAAAFF0125CCCCFF<",
            "<Ustrd>T1-1-C<",
            "</SttlmMtd><SttlmAcct><Id><Othr><Id>222222<",
            "</InstdAgt><IntrmyAgt1><FinInstnId><BICFI>INTMUS33<")
        .isEqualTo(orderFile().replace("<PssblDplct>true</PssblDplct>", ""));
  }

  @ParameterizedTest
  @CsvSource({"true, ADV1", "false, B-N270113-1"})
  void aNetQuotesThePayeesReferenceOrElseOurs(boolean isAdvised, String quote) throws IOException {
    confirmed("B", "T1", 1000);
    at(DAY, "11:01");
    round();
    if (isAdvised) {
      advice("ADV1", "", 1000, -1250);
    } else {
      approved("fixing agree " + NET);
    }
    pay();

    assertThat(orderFile()).contains("<EndToEndId>" + quote + '<');
  }

  @ParameterizedTest
  @CsvSource({"1, D, executed", "2, D, ordered ordered", "1, C, ordered"})
  void theCommonReferenceEndsAnOrderOnlyByADebitThatFitsNoOther(
      int trades, String mark, String states) throws IOException {
    grossTrades(trades, DAY);
    pay();
    entry("USD", mark, 500, "AAAAFF0125CCCCFF//BK1");

    assertThat(orders().stream().map(one -> one.state().text())).containsExactly(states.split(" "));
    assertThat(ok("bank item list")).doesNotContain("return of an order");
  }

  @Test
  void twoPeopleMatchEqualDebitsWithEqualOrders() throws IOException {
    grossTrades(2, DAY);
    pay();
    entry("USD", "D", 500, "AAAAFF0125CCCCFF//BK1");
    entry("USD", "D", 500, "AAAAFF0125CCCCFF//BK2");
    List<String> items = json("bank item list").findValuesAsText("entry");
    assertThat(items).as(text).hasSize(2);

    for (int i = 0; i < items.size(); i++) {
      ledger.approve(
          request(
              "bank item match " + items.get(i) + ' ' + orders().get(i).order().sentReference()));
    }

    assertThat(orders()).map(one -> one.state().text()).containsExactly("executed", "executed");
    assertThat(json("bank item list").findValuesAsText("entry")).isEmpty();
  }

  @Test
  void theApproverSeesThatACancellationWasOverridden() throws IOException {
    confirmed("C", "T1", 1000);
    theirs("C", "T2", 1000, "cancel,T1");
    approved("trade affirm A/T1");
    round();

    assertThat(requests()).contains("With an overridden change, USD 1,250.00: C/T1-1");
  }

  @Test
  void theServerLogsAWaitingRunOnceAndNotItsOrders() throws IOException {
    twoTrades();
    StringWriter written = new StringWriter();
    PrintWriter out = new PrintWriter(written, true);
    ServerLog log =
        new ServerLog(
            new ProgramContext(out, out, options -> ledger, this::now, Map.of()), "fx", false);
    BilateralService service =
        new BilateralService(new PayableOrders(desk()), place(), new RoundParts(log), log, "test");

    for (int round = 0; round < 3; round++) {
      ledger.pass(Duration.ofSeconds(6));
      service.run();
    }

    assertThat(written.toString())
        .containsOnlyOnce("waits for a second person")
        .contains("payment run USD/2027-01-13/1 of USD 1,750.00 waits");
  }
}
