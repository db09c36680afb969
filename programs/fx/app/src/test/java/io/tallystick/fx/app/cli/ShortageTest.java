package io.tallystick.fx.app.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.fx.club.report.BankReports;
import io.tallystick.fx.trades.ledger.Accounts;
import io.tallystick.fx.trades.ledger.Code;
import io.tallystick.fx.trades.ledger.Ids;
import io.tallystick.program.ledger.AccountDraft;
import io.tallystick.program.ledger.Codes;
import io.tallystick.program.ledger.Movement;
import io.tallystick.program.ledger.Posting;
import io.tallystick.program.ledger.SharedAccounts;
import io.tallystick.program.ledger.WaitingRow;
import io.tallystick.program.memory.InMemoryLedger;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Who is paid what, and who bears a loss, when the cash at the bank does not suffice. */
class ShortageTest extends BankedDesk {
  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # case                            | after the close                   | payable in HKD
          only what D paid is shared        | -                                 | A 3600, B 2400
          a provider keeps its pay-in       | in P 50000                        | A 3600, B 2400, P 50000
          so does a counterparty            | in A 1000                         | A 4600, B 2400
          D's pay-in repays its short       | in D 4000                         | A 6000, B 4000
          a cover brings the pay-in in      | in P 50000, cover 30000           | A 21600, B 14400, P 20000
          also after a reservation          | out A 3600, in P 900, cover 600   | A 360, B 2640, P 300
          a trade uses the own part first   | in P 600, buy 50                  | A 3792, B 2507, P 300
          a pay-out uses the own part first | in A 1000, out A 1000             | A 3600, B 2400
          a rejected pay-out keeps a share  | out A 3600, reject                | A 3600, B 2400
          a stranger's credit is not shared | in nobody 5000                    | A 3600, B 2400
          a charge is shared                | charge 100                        | A 3540, B 2360
          but not by the provider           | in P 500, out B 2400, charge 100  | A 3500, B 0, P 500
          a refunded share stays a share    | out A 3600, reject, charge 100    | A 3540, B 2360
          and ranks after a provider        | out A 3600, reject, charge 5000, in P 9000 | A 600, B 400, P 9000
          a refunded pay-in stays its own   | in P 500, out P 500, reject, charge 100 | A 3540, B 2360, P 500
          a refund of both, counted between | in A 1000, out A 4600, allot, reject, allot, charge 100 | A 4540, B 2360
          """)
  void theCashIsShared(String name, String events, String payable) throws IOException {
    closeWithDShort();
    approved("default suspend D");
    for (String event : events.split(", ")) {
      String[] words = event.split(" ");
      String last = words[words.length - 1];
      switch (words[0]) {
        case "in" -> payIn(words[1], "HKD", Long.parseLong(last));
        case "out" -> approved("member pay-out %s HKD %s --reference o".formatted(words[1], last));
        case "reject" -> approved("bank order reject o");
        case "allot" -> desk().defaults().payOuts().allot();
        case "charge" -> entry("HKD", "D", Long.parseLong(last), "CHARGE//C1");
        case "cover" ->
            approved(
                "default cover D HKD %s --provider P --pair SGD/HKD --fx-rate 6 --reference c"
                    .formatted(last));
        case "buy" -> {
          ledger.pass(Duration.ofDays(1));
          trade("P", "A", Long.parseLong(last));
          payIn("A", "SGD", Long.parseLong(last));
          close();
        }
        default -> assertThat(event).isEqualTo("-");
      }
    }
    assertThat(payable("HKD")).isEqualTo(payable);
  }

  @Test
  void anOverdraftLeavesNoMoneyBehindThatTheBankLacks() throws IOException {
    trade("D", "A", 1000);
    payIn("A", "SGD", 1000);
    String funding = payIn("D", "HKD", 6000);
    close();
    approved("member pay-out A HKD 6000 --reference o");
    entry("HKD", "D", 6000, desksOrder() + "//O1");
    entry("HKD", "RC", 6000, funding);
    payIn("D", "HKD", 6100);

    assertThat(ledger.net(Accounts.nostro("HKD"))).isEqualTo(100_00);
    assertThat(payable("HKD")).isEqualTo("D 100");
    assertThat(ok("bank reconcile HKD")).contains("Everything matches");
  }

  private String desksOrder() throws IOException {
    try (Stream<Path> files = Files.list(place().bank().resolve("out"))) {
      return files.findFirst().orElseThrow().getFileName().toString().split("[-.]")[2];
    }
  }

  @ParameterizedTest
  @ValueSource(longs = {599_00, -599_00})
  void reconcileReportsAndCorrectsARecordThatIsOff(long excess) throws IOException {
    payIn("A", "HKD", 1000);
    Movement in =
        new Movement(Accounts.outside("HKD"), Accounts.nostro("HKD"), Math.abs(excess), "HKD");
    book(Code.PAY_IN, excess > 0 ? in : in.back());

    assertThat(payable("HKD")).isEqualTo("A 1000");
    assertThat(refused("bank reconcile HKD")).contains("599.00", "--correct");
    assertThat(ok("bank reconcile HKD --correct"))
        .contains("Corrected", "599.00", "Everything matches");
    assertThat(ok("bank reconcile HKD --correct")).doesNotContain("Corrected");
    assertThat(ledger.net(Accounts.nostro("HKD"))).isEqualTo(1000_00);
  }

  private void book(int code, Movement movement) {
    ledger.submit(List.of(Posting.of(new Ids().of("test"), code, movement))).join();
  }

  /** D buys SGD 1,000 from A, then from B, then from P, a day each, and pays HKD 6,000 for each. */
  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # case                           | reversed | spare from day 1 | shares
          the last of equal pay-ins        | 2        | 0                | P 6000.00
          every close since that pay-in    | 1        | 0                | B 3000.00 P 3000.00
          the first                        | 0        | 0                | A 2000.00 B 2000.00 P 2000.00
          not while spare money covered it | 0        | 7000             | P 6000.00
          """)
  void aReversedPayInFallsOnTheClosesThatItFunded(
      String name, int reversed, long spare, String shares) throws IOException {
    List<String> payIns = new ArrayList<>();
    if (spare > 0) {
      payIn("D", "HKD", spare);
    }
    for (String seller : List.of("A", "B", "P")) {
      if (spare > 0 && seller.equals("P")) {
        approved("member pay-out D HKD " + spare + " --reference o");
      }
      trade("D", seller, 1000);
      payIn(seller, "SGD", 1000);
      payIns.add(payIn("D", "HKD", 6000));
      close();
      ledger.pass(Duration.ofDays(1));
    }
    entry("HKD", "RC", 6000, payIns.get(reversed));
    approved("default suspend D");

    ok("default share-loss D HKD");
    assertThat(ledger.awaitingApproval())
        .extracting(WaitingRow::note)
        .contains("shares in HKD: " + shares);
  }

  /** D pays for its trade with P in time, and for the later ones only after their closes. */
  @ParameterizedTest
  @CsvSource({"A, A 6000.00", "A B, A 6000.00 B 6000.00"})
  void aReversedLatePayInFallsOnTheClosesWhoseShortPositionItRepaid(String sellers, String shares)
      throws IOException {
    payIn("D", "HKD", 6000);
    long unpaid = -6000;
    for (String seller : ("P " + sellers).split(" ", -1)) {
      trade("D", seller, 1000);
      payIn(seller, "SGD", 1000);
      close();
      ledger.pass(Duration.ofDays(1));
      unpaid += 6000;
    }
    String late = payIn("D", "HKD", unpaid);
    close();
    assertThat(desk().defaults().book().defaulters()).isEmpty();
    entry("HKD", "RC", unpaid, late);
    approved("default suspend D");

    ok("default share-loss D HKD");
    assertThat(ledger.awaitingApproval())
        .extracting(WaitingRow::note)
        .contains("shares in HKD: " + shares);
  }

  /**
   * Pay-in 0, of HKD 6,000, has funded D's trade with A. Later pay-ins are numbered from 1. D buys
   * SGD 1,000 for HKD 6,000 in each trade.
   */
  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # case                  | after that trade's close                                   | shares
          made good in vain       | back 0, in 6000, close, back 1                             | A 6000.00
          twice                   | back 0, in 6000, close, back 1, in 6000, close, back 2     | A 6000.00
          in part                 | back 0, in 2000, in 4000, close, back 1                    | A 2000.00
          before the reversal     | in 6000, back 0, close, back 1                             | A 6000.00
          made good for real      | back 0, in 6000, in 6000, buy B, close, back 2             | B 6000.00
          and then short in a day | in 6000, back 0, buy B, in 7000, close, back 2             | B 6000.00
          """)
  void aReversalCountsAgainIfThePayInThatMadeItGoodIsReversed(
      String name, String events, String shares) throws IOException {
    List<String> payIns = new ArrayList<>();
    List<Long> amounts = new ArrayList<>();
    for (String event : ("in 6000, buy A, close, " + events).split(", ")) {
      String[] words = event.split(" ");
      switch (words[0]) {
        case "in" -> {
          amounts.add(Long.parseLong(words[1]));
          payIns.add(payIn("D", "HKD", Long.parseLong(words[1])));
        }
        case "back" -> {
          int number = Integer.parseInt(words[1]);
          entry("HKD", "RC", amounts.get(number), payIns.get(number));
        }
        case "buy" -> {
          trade("D", words[1], 1000);
          payIn(words[1], "SGD", 1000);
          ok("value-date open " + today());
          ok("value-date settle");
        }
        default -> {
          close();
          ledger.pass(Duration.ofDays(1));
        }
      }
    }
    approved("default suspend D");

    ok("default share-loss D HKD");
    assertThat(ledger.awaitingApproval())
        .extracting(WaitingRow::note)
        .contains("shares in HKD: " + shares);
  }

  @Test
  void noMemberBearsMoreThanTheApproverSaw() throws IOException {
    closeWithDShort();
    approved("default suspend D");
    ok("default share-loss D HKD");
    InMemoryLedger.Request sharing = ledger.waiting().get(0);
    ok("default suspend B");
    ledger.approve(ledger.waiting().get(1));
    ledger.approve(sharing);

    ok("value-date settle");
    assertThat(desk().defaults().book().claims()).isEmpty();
    assertThat(approved("default share-loss D HKD")).contains("D A HKD 54,000.00");
  }

  @Test
  void aSharingLapsesIfAReversalAddsACounterpartyBeforeItsApproval() throws IOException {
    trade("D", "B", 1000);
    payIn("B", "SGD", 1000);
    String funding = payIn("D", "HKD", 6000);
    close();
    ledger.pass(Duration.ofDays(1));
    trade("D", "A", 1000);
    payIn("A", "SGD", 1000);
    close();
    approved("default suspend D");
    ok("default share-loss D HKD");
    entry("HKD", "RC", 6000, funding);
    ledger.approveAll();

    ok("value-date settle");
    assertThat(desk().defaults().book().claims()).isEmpty();
    assertThat(approved("default share-loss D HKD"))
        .contains("D A HKD 6,000.00", "D B HKD 6,000.00");
  }

  @Test
  void aWriteOffLeavesBalancesOnlyIfTheApproverSeesThem() throws IOException {
    approved("queue pay-in D SGD 500 --reference in");
    closeWithDShort();
    approved("default suspend D");
    ok("default share-loss D HKD");
    assertThat(ledger.awaitingApproval())
        .anyMatch(row -> row.note().startsWith("D still has SGD 10000.00"));
    assertThat(approved("default share-loss D HKD")).contains("write-off D HKD --leave-balances");
    assertThat(refused("default write-off D HKD")).contains("balances_unsold", "SGD 10000.00");

    ok("default write-off D HKD --leave-balances");
    assertThat(ledger.awaitingApproval().get(0).note())
        .startsWith("write-off D HKD 54000.00 leaving SGD 10500.00 to D as order");
    assertThat(ledger.awaitingApproval())
        .anyMatch(row -> row.note().startsWith("D keeps SGD 10000.00"))
        .anyMatch(row -> row.note().contains("D has SGD 500.00 in the payment queue"));
    ledger.approveAll();
    approved("default reinstate D");
    assertThat(payable("SGD")).isEqualTo("D 10000");
  }

  /** The desk settles SGD, but no JPY. */
  @ParameterizedTest
  @CsvSource({"SGD, 500.00", "JPY, 500"})
  void aBalanceInTheQueueAloneStopsAWriteOff(String currency, String amount) throws IOException {
    String balance = currency + ' ' + amount;
    closeWithDShort();
    approved("default suspend D");
    approved("member pay-in A HKD 50000 --reference more");
    approved(
        "default cover D HKD 50000 --provider A --pair SGD/HKD --fx-rate 5 --reference c --rates-checked");
    assertThat(approved("default share-loss D HKD")).doesNotContain("--leave-balances");
    ok("default write-off D HKD");
    InMemoryLedger.Request unaware = ledger.waiting().get(0);
    ok("queue pay-in D " + balance + " --reference in");
    ledger.approve(ledger.waiting().get(1));
    ledger.approve(unaware);

    assertThat(refused("default write-off D HKD"))
        .contains("balances_unsold", balance + " in the payment queue", "--leave-balances");
    assertThat(desk().defaults().book().unrecovered("D", "HKD")).isEqualTo(400_000);
    assertThat(ok("default list")).contains("write-off D HKD --leave-balances");
    ok("default write-off D HKD --leave-balances");
    assertThat(ledger.awaitingApproval().get(0).note()).contains("leaving " + balance + " to D");
    ledger.approveAll();
    approved("default reinstate D");
    ok("queue pay-out D " + balance + " --reference out");
  }

  @Test
  void membersFilesNameASuspensionAndALossShare() throws IOException {
    closeWithDShort();
    approved("default suspend D");
    approved("default share-loss D HKD");
    new BankReports(folder, desk(), place().rules(ledger), this::now).writeIfChanged();

    assertThat(folder.resolve("out/A/trades.csv"))
        .content()
        .containsPattern("(?s),counterparty_suspended\\s.*,yes\\s*$");
    assertThat(folder.resolve("out/A/dues.csv"))
        .content()
        .containsPattern("(?s),loss_share,total_due\\s.*,32400.00,0.00\\s*$");
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "short after a close, bank_short",
    "overdue without a close, bank_short",
    "suspended, bank_suspended",
    "in debt, member_owes"
  })
  void theQueueStopsABankUntilItHasPaidTheDesk(String state, String code) throws IOException {
    approved("queue pay-in D SGD 100 --reference in");
    trade("D", "A", 1000);
    payIn("A", "SGD", 1000);
    String funding = payIn("D", "HKD", 5000);
    ok("value-date open " + today());
    ok("value-date settle");
    ok("queue pay-out D SGD 1 --reference within-its-limit");
    switch (state) {
      case "short after a close" -> close();
      case "suspended" -> approved("default suspend D");
      case "in debt" -> entry("HKD", "RC", 5000, funding);
      default -> {
        ledger.pass(Duration.ofDays(1));
        desk().defaults().recordArrears();
      }
    }

    assertThat(refused("queue pay-out D SGD 9 --reference o")).contains(code);
    assertThat(ok("queue submit D A SGD 90 --reference p")).contains("waiting");
    ok("queue run");
    assertThat(ok("queue list")).contains("D/p", "its payments wait");

    payIn("D", "HKD", 6000);
    if (state.equals("suspended")) {
      approved("default reinstate D");
    }
    ok("value-date settle");
    ok("queue pay-out D SGD 9 --reference o");
    assertThat(ok("queue run")).contains("1 (90.00) settled");
  }

  @Test
  void aDebtInTheQueueStopsTheDesksPayOutsAndTheCopyOfAnOrder() throws IOException {
    payIn("A", "HKD", 1000);
    approved("member pay-out A HKD 400 --reference o");
    AccountDraft debt = SharedAccounts.debt("queue", "A", "SGD");
    ledger.open(List.of(debt));
    book(Codes.QUARANTINE_DEBT, new Movement(debt.name(), Accounts.bank("A", "SGD"), 500, "SGD"));

    assertThat(payable("HKD")).isEqualTo("A 0");
    assertThat(refused("member pay-out A HKD 600 --reference p")).contains("member_owes");
    assertThat(refused("member pay-out A HKD 400 --reference o")).contains("not written again");
    approved("queue pay-in A SGD 5 --reference in");
    assertThat(payable("HKD")).isEqualTo("A 600");
  }
}
