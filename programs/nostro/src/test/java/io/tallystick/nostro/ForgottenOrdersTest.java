package io.tallystick.nostro;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.base.TallystickException;
import io.tallystick.nostro.match.ItemKind;
import io.tallystick.nostro.match.OpenItem;
import io.tallystick.nostro.message.Counterparty;
import io.tallystick.nostro.order.PayOut;
import io.tallystick.nostro.orderbook.ForgottenDecisions;
import io.tallystick.nostro.orderbook.OrderBook.Placed;
import io.tallystick.nostro.orderbook.OrderDecisions;
import io.tallystick.nostro.orderbook.OrderRequests;
import io.tallystick.nostro.simulator.BankAnswer;
import io.tallystick.nostro.simulator.PacsFile;
import io.tallystick.program.forgotten.Due;
import io.tallystick.program.forgotten.ForgottenPayOuts;
import io.tallystick.program.forgotten.Undecided;
import io.tallystick.program.inbox.MemberFolders;
import io.tallystick.program.ledger.PaymentOutcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** NORTH and SOUTH have 100.00 each. A recovery takes an order of 40.00 to NORTH off the ledger. */
final class ForgottenOrdersTest {
  private static final PayOut AUTOMATIC = new PayOut("NORTH", "EUR", 40_00, "out-1-NORTH");
  private static final PayOut MANUAL = new PayOut("NORTH", "EUR", 40_00, "rent");

  @TempDir Path folder;
  private TestBank bank;
  private PayingBank program;
  private long fundedNs;
  private String name;

  /** The evidence of an order that survives the recovery. */
  enum Evidence {
    LIST,
    FILE,
    NONE
  }

  @BeforeEach
  void fund() throws IOException {
    bank = new TestBank(folder);
    bank.load(TestBank.statement("0", 100, 300, "0 C100 NORTH F-1", "0 C100 SOUTH F-2"));
    program = new PayingBank(bank, folder.resolve("bank"));
    fundedNs = bank.ledger.newestNs();
  }

  private void forget(PayOut payOut, Evidence evidence) throws IOException {
    name = program.payApproved(payOut).name().instruction();
    recover(fundedNs, evidence);
  }

  private void recover(long toNs, Evidence evidence) throws IOException {
    if (evidence != Evidence.FILE) {
      for (Path file : MemberFolders.visible(program.out)) {
        Files.delete(file);
      }
    }
    bank.ledger.recover(toNs, evidence == Evidence.LIST ? Long.MAX_VALUE : 0);
    bank.restart();
    program = new PayingBank(bank, folder.resolve("bank"));
    program.serve();
    bank.ledger.confirmRestore();
  }

  /** Lines such as {@code D40 NAME}: mark, euros, and the reference or the order's name. */
  private void state(String lines) throws IOException {
    List<String> entries = new ArrayList<>();
    int closing = 300;
    for (String line : lines.split(";", -1)) {
      String[] words = line.strip().split(" ", -1);
      closing += Integer.parseInt(words[0].replace("D", "-").replace("C", ""));
      entries.add(
          ":61:DAY%s,NTRF%s//B-%d"
              .formatted(words[0], words[1].replace("NAME", name), entries.size()));
    }
    bank.load(TestBank.mt940("2/1", "300,", closing + ",", entries.toArray(String[]::new)));
  }

  private List<Undecided> undecided() {
    ForgottenPayOuts payOuts = program.orders().forgotten().payOuts();
    payOuts.update();
    return payOuts.undecided();
  }

  private ForgottenDecisions decisions() {
    return new ForgottenDecisions(bank.money, bank.tables);
  }

  private String automatic() {
    try {
      return program.payOuts().isPaidByBank(AUTOMATIC, () -> Due.at(fundedNs))
          ? "paid"
          : manual(AUTOMATIC);
    } catch (TallystickException refusal) {
      return refusal.code();
    }
  }

  private String manual(PayOut payOut) {
    try {
      return program.pay(payOut).outcome().name();
    } catch (TallystickException refusal) {
      return refusal.code();
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # evidence | statement           | NORTH | items | the server        | it waits as
          LIST | D40 NAME                  | 60    | 0     | paid              |
          FILE | D40 NAME                  | 60    | 0     | paid              |
          LIST | D40 OUT-1-NORTH           | 60    | 0     | paid              |
          NONE | D40 NAME                  | 100   | 1     | paid              |
          NONE | D40 out-1-NORTH           | 100   | 1     | paid              |
          LIST | D40 NAME; D40 NAME        | 60    | 1     | paid              |
          LIST | D39 NAME                  | 100   | 1     | pay_out_undecided | DIFFERS
          NONE | D39 out-1-NORTH           | 100   | 1     | pay_out_undecided | DIFFERS
          LIST | D40 NAME; C40 NAME        | 60    | 1     | pay_out_undecided | RETURNED
          NONE | D40 NAME; C38 NAME        | 100   | 2     | pay_out_undecided | RETURNED
          LIST | D40 NONREF                | 100   | 1     | pay_out_undecided | DISCARDED
          FILE | D3 NONREF                 | 100   | 1     | pay_out_undecided | DISCARDED
          NONE | D3 NONREF                 | 100   | 1     | pay_out_undecided | DUE
          NONE | D40 out-2-NORTH           | 100   | 1     | pay_out_undecided | PAID_OTHERWISE
          NONE | D40 out-1-SOUTH           | 100   | 1     | pay_out_undecided | DUE
          """)
  void whatADebitMeansForAPayOutThatIsDueAgain(
      Evidence evidence,
      String lines,
      long north,
      int items,
      String outcome,
      Undecided.Reason reason)
      throws IOException {
    forget(AUTOMATIC, evidence);

    state(lines);

    assertThat(automatic()).isEqualTo(outcome);
    assertThat(bank.has("NORTH")).isEqualTo(north * 100);
    assertThat(bank.items()).hasSize(items);
    assertThat(MemberFolders.visible(program.out)).isEmpty();
    assertThat(undecided().stream().map(Undecided::reason).findFirst().orElse(null))
        .isEqualTo(reason);
    for (Undecided waiting : undecided()) {
      bank.approve(decisions().withdraw(waiting, "anna"));
      assertThat(automatic()).isEqualTo("order_withdrawn");
    }
    assertThat(undecided()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "LIST, D40 NAME,   rent,  40, DONE_BEFORE",
    "LIST, D40 rent,   rent,  40, DONE_BEFORE",
    "NONE, D40 NAME,   rent,  40, DONE_BEFORE",
    "NONE, D40 rent,   rent,  40, pay_out_undecided",
    "LIST, D40 NAME,   rent,  41, reference_used",
    "LIST, D3 NONREF,  rent,  40, pay_out_undecided",
    "LIST, D3 NONREF,  other, 60, WAITING",
    "LIST, D3 NONREF,  other, 61, pay_out_undecided",
    "NONE, D40 NAME,   other, 1,  pay_out_undecided",
    "NONE, D3 NONREF,  other, 1,  WAITING",
  })
  void whatAnOperatorMayPayOut(
      Evidence evidence, String line, String reference, long euros, String outcome)
      throws IOException {
    forget(MANUAL, evidence);
    state(line);

    assertThat(manual(new PayOut("NORTH", "EUR", euros * 100, reference))).isEqualTo(outcome);
  }

  private String later(int window) {
    return manual(new PayOut("NORTH", "EUR", 10_00, "out-" + window + "-NORTH"));
  }

  @ParameterizedTest
  @CsvSource({
    "NONE, D40 out-1-NORTH, NORTH, pay_out_undecided",
    "NONE, D40 out-1-NORTH, SOUTH, pay_out_undecided",
    "NONE, D40 NAME,        NORTH, pay_out_undecided",
    "NONE, D40 NAME,        SOUTH, WAITING",
    "NONE, D40 out-1-SOUTH, SOUTH, WAITING",
    "LIST, D40 NONREF,      NORTH, pay_out_undecided",
  })
  void whichDebitsHoldTheNetOfALaterWindow(
      Evidence evidence, String line, String assignedTo, String outcome) throws IOException {
    forget(AUTOMATIC, evidence);
    state(line);
    bank.approve(bank.decisions().assign(bank.item(-40_00).name(), assignedTo));
    undecided().forEach(one -> bank.approve(decisions().withdraw(one, "anna")));

    assertThat(later(5)).isEqualTo(outcome);
  }

  @ParameterizedTest
  @CsvSource({"13, pay_out_undecided", "15, WAITING"})
  void onlyALateReleaseEndsTheWaitForFilesThatNeverCome(int days, String next) throws IOException {
    forget(AUTOMATIC, Evidence.LIST);
    state("D40 NAME");
    bank.ledger.pass(Duration.ofDays(days));
    assertThat(later(5)).isEqualTo("pay_out_undecided");

    bank.approve(decisions().release(undecided()));

    assertThat(later(6)).isEqualTo(next);
  }

  @ParameterizedTest
  @CsvSource({
    "out-1-NORTH,       NORTH",
    "out-1-WEST,        ''",
    "fee-NORTH,         ''",
  })
  void anUnknownDebitShowsItsReferenceAndTheMemberThatItNames(String reference, String member)
      throws IOException {
    forget(AUTOMATIC, Evidence.NONE);
    state("D40 " + reference);

    assertThat(bank.item(-40_00).text()).isEqualTo(reference);
    assertThat(bank.item(-40_00).member()).isEqualTo(member);
  }

  @Test
  void aReleaseNeedsASecondPersonAndYieldsToALateDebit() throws IOException {
    forget(AUTOMATIC, Evidence.LIST);
    assertThat(decisions().release(undecided())).isEqualTo(PaymentOutcome.WAITING);
    assertThat(automatic()).isEqualTo("pay_out_undecided");
    bank.ledger.approveAll();
    assertThat(automatic()).isEqualTo("WAITING");
    bank.ledger.approveAll();

    state("D40 NAME");
    program.serve();

    assertThat(MemberFolders.visible(program.out)).isEmpty();
    assertThat(new OrderRequests(bank.money).unpaid()).isEmpty();
    bank.assertReconciled(60_00, 100_00);
  }

  @ParameterizedTest
  @CsvSource({
    "LIST, pays,   60",
    "FILE, pays,   60",
    "NONE, pays,   60",
    "LIST, denies, 100",
  })
  void theRejectionOfAReleasedOrderRefundsNothingSinceItMayAnswerTheLostOne(
      Evidence evidence, String theBank, long north) throws IOException {
    forget(AUTOMATIC, evidence);
    automatic();
    bank.approve(decisions().release(undecided()));
    Placed released = program.payApproved(AUTOMATIC);
    assertThat(released.name().instruction()).isEqualTo(name);

    reject(released);

    assertThat(bank.has("NORTH")).isEqualTo(60_00);
    assertThat(bank.items()).extracting(OpenItem::kind).containsExactly(ItemKind.ORDER);
    if (theBank.equals("pays")) {
      state("D40 NAME");
    } else {
      bank.approve(new OrderDecisions(bank.money).reject(program.find(AUTOMATIC), "anna"));
    }
    assertThat(bank.has("NORTH")).isEqualTo(north * 100);
    assertThat(bank.items()).isEmpty();
  }

  @Test
  void theRejectionOfAnOrderThatIsNewAfterTheRecoveryRefundsAtOnce() throws IOException {
    forget(AUTOMATIC, Evidence.LIST);

    reject(program.payApproved(new PayOut("SOUTH", "EUR", 40_00, "rent")));

    assertThat(bank.has("SOUTH")).isEqualTo(100_00);
    assertThat(bank.items()).isEmpty();
  }

  private void reject(Placed order) throws IOException {
    Path file = folder.resolve("rejection.xml");
    PacsFile.write(file, new BankAnswer(order.order(), order.name(), "RJCT", "MS03", 0));
    bank.load(file);
  }

  @Test
  void aSecondRecoveryVoidsAReleaseAndKeepsWhatTheFirstHadFound() throws IOException {
    forget(MANUAL, Evidence.FILE);
    assertThat(folder.resolve("bank/set-aside/1000/NORTH-EUR-" + name + ".xml")).exists();
    automatic();
    bank.approve(decisions().release(undecided().subList(1, 2)));

    recover(bank.ledger.newestNs(), Evidence.NONE);
    assertThat(automatic()).isEqualTo("pay_out_undecided");

    recover(fundedNs, Evidence.LIST);
    assertThat(undecided()).extracting(one -> one.terms().key()).containsExactly("NORTH/EUR/rent");
  }

  @Test
  void theNameOfAForgottenOrderOutweighsTheReferenceOfAnotherMembersOrder() throws IOException {
    program.payApproved(new PayOut("SOUTH", "EUR", 40_00, "rent"));
    fundedNs = bank.ledger.newestNs();
    forget(MANUAL, Evidence.FILE);
    assertThat(MemberFolders.visible(program.out)).singleElement().asString().contains("SOUTH");

    bank.load(TestBank.mt940("2/1", "300,", "260,", ":61:DAYD40,NTRF" + name, ":86:rent"));

    assertThat(List.of(bank.has("NORTH"), bank.has("SOUTH"))).containsOnly(60_00L);
    assertThat(program.orders().unanswered(TestBank.NOSTRO)).isEqualTo(1);
  }

  @Test
  void aCreditIsNotReturnedAgain() throws IOException {
    name = "";
    state("C25 NONREF");
    String item = bank.item(25_00).name();
    Counterparty payer = new Counterparty("AT611904300234573201", "", "Bakery", "BAKEATWW");
    program.returns().giveBack(item, payer, "anna");
    bank.ledger.approveAll();
    long approvedNs = bank.ledger.newestNs();
    program.serve();
    name = program.orders().called(item + "-1").orElseThrow().name().instruction();
    recover(approvedNs, Evidence.NONE);

    program.serve();
    assertThat(undecided()).hasSize(1);
    bank.load(TestBank.mt940("3/1", "325,", "300,", ":61:DAYD25,NTRF" + name));

    assertThat(program.returns().giveBack(item, payer, "anna").outcome())
        .isEqualTo(PaymentOutcome.DONE_BEFORE);
    OpenItem debit = bank.item(-25_00);
    bank.approve(bank.decisions().match(item, List.of(debit.name())));
    assertThat(undecided()).isEmpty();
    assertThat(MemberFolders.visible(program.out)).isEmpty();
    bank.assertReconciled(100_00, 100_00);
  }
}
