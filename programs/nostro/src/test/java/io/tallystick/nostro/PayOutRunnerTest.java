package io.tallystick.nostro;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import io.tallystick.nostro.money.BankTables;
import io.tallystick.nostro.order.PayOut;
import io.tallystick.nostro.orderbook.ForgottenDecisions;
import io.tallystick.nostro.orderbook.OrderRequests;
import io.tallystick.nostro.payout.PayOutSchedule;
import io.tallystick.nostro.payout.UnwrittenFiles;
import io.tallystick.program.file.OrderNotWritten;
import io.tallystick.program.forgotten.Due;
import io.tallystick.program.forgotten.ForgottenPayOuts;
import io.tallystick.program.ledger.PaymentOutcome;
import io.tallystick.program.memory.InMemoryLedger.Policy;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A server pays once or not at all, whatever interrupts it. NORTH has 100.00, and 40.00 of that is
 * due to be paid out.
 */
final class PayOutRunnerTest {
  private static final PayOut PAY_OUT = new PayOut("NORTH", "EUR", 40_00, "out-1-NORTH");

  @TempDir Path folder;
  private final Schedule schedule = new Schedule();
  private TestBank bank;
  private PayingBank program;
  private long fundedNs;

  private final class Schedule implements PayOutSchedule {
    private final List<PayOut> due = new ArrayList<>(List.of(PAY_OUT));

    @Override
    public List<PayOut> due() {
      return List.copyOf(due);
    }

    @Override
    public Due since(PayOut payOut) {
      return Due.at(fundedNs);
    }

    @Override
    public void end(PayOut payOut) {
      due.remove(payOut);
    }
  }

  @BeforeEach
  void fund() throws IOException {
    bank = new TestBank(folder);
    bank.load(TestBank.statement("0", 100, 200, "0 C100 NORTH F-1"));
    program = new PayingBank(bank, folder.resolve("bank"));
    fundedNs = bank.ledger.newestNs();
  }

  /** Runs a server for long enough to finish everything, and returns the number of its files. */
  private int serve() throws IOException {
    for (int round = 0; round < 3; round++) {
      program.runner.order(schedule);
      bank.ledger.approveAll();
      program.serve();
      bank.ledger.pass(UnwrittenFiles.BOOKERS_TIME);
    }
    return takeFiles();
  }

  /** Takes the orders and advices away, as the sender to the bank does. */
  private int takeFiles() throws IOException {
    try (Stream<Path> all = Files.walk(folder)) {
      List<Path> files = all.filter(file -> file.toString().endsWith(".xml")).toList();
      for (Path file : files) {
        Files.delete(file);
      }
      return files.size();
    }
  }

  private void recover(long toNs) {
    bank.ledger.recover(toNs, /* listedToNs= */ 0);
    bank.restart();
    program = new PayingBank(bank, folder.resolve("bank"));
    bank.ledger.confirmRestore();
  }

  private void removeNostro() {
    bank.tables = new BankTables(List.of(), List.of(), TestBank.MEMBERS);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # the pay-out is      | withdrawn now | still due | NORTH | orders
          due                   | true          | false     | 100   | 0
          requested             | true          | false     | 100   | 0
          approved              | true          | false     | 100   | 0
          withdrawn             | false         | false     | 100   | 0
          booked                | false         | false     | 60    | 1
          booked meanwhile      | false         | false     | 60    | 1
          due before a recovery | false         | true      | 100   | 0
          """)
  void aWithdrawalStopsOnlyAPayOutThatIsKnownToBeUnpaid(
      String state, boolean isWithdrawn, boolean isDue, long north, int orders) throws IOException {
    switch (state) {
      case "due" -> {}
      case "requested" -> program.runner.order(schedule);
      case "approved" -> program.approve(PAY_OUT);
      case "withdrawn" -> new OrderRequests(bank.money).withdraw(PAY_OUT.key(), "serve");
      case "booked" -> program.payApproved(PAY_OUT);
      case "booked meanwhile" -> program.afterLookup = () -> program.payApproved(PAY_OUT);
      case "due before a recovery" -> recover(fundedNs);
      default -> throw new IllegalArgumentException(state);
    }

    assertThat(program.runner.withdraw(PAY_OUT, schedule)).isEqualTo(isWithdrawn);

    assertThat(schedule.due().contains(PAY_OUT)).isEqualTo(isDue);
    assertThat(serve()).isEqualTo(orders);
    assertThat(bank.has("NORTH")).isEqualTo(north * 100);
  }

  @ParameterizedTest
  @ValueSource(strings = {"order", "finish", "withdraw"})
  void anOutageEndsTheRoundButNotThePayOut(String step) throws IOException {
    program.approve(PAY_OUT);
    TallystickException outage = TallystickException.of(ErrorKind.UNAVAILABLE, "no_leader", "down");
    program.afterLookup =
        () -> {
          throw outage;
        };

    assertThatThrownBy(
            () -> {
              switch (step) {
                case "order" -> program.runner.order(schedule);
                case "finish" -> program.runner.finish();
                default -> program.runner.withdraw(PAY_OUT, schedule);
              }
            })
        .isSameAs(outage);

    assertThat(program.refusals).isEmpty();
    assertThat(schedule.due()).containsExactly(PAY_OUT);
    assertThat(serve()).isEqualTo(1);
    assertThat(bank.has("NORTH")).isEqualTo(60_00);
  }

  @Test
  void anApprovedOrderIsRetriedAfterAConflictEvenIfTheLedgerIsIdle() throws IOException {
    program.approve(PAY_OUT);
    program.beforeMove =
        () -> {
          throw TallystickException.of(ErrorKind.CONFLICT, "order_changing", "try again");
        };
    program.runner.finish();
    assertThat(bank.has("NORTH")).isEqualTo(100_00);

    program.runner.finish();

    assertThat(bank.has("NORTH")).isEqualTo(60_00);
  }

  @Test
  void anOrderThatOthersKeepOvertakingMovesNothingAndCanBeRepeated() {
    bank.ledger.setPolicy(Policy.NEVER_SET);
    bank.money.type("SOUTH", 100_00, "EUR", "in-1");
    overtakeEachAttempt(1);

    assertThat(catchThrowableOfType(TallystickException.class, () -> program.pay(PAY_OUT)).code())
        .isEqualTo("order_changing");
    assertThat(bank.has("NORTH")).isEqualTo(100_00);

    program.beforeMove = () -> {};
    assertThat(program.pay(PAY_OUT).outcome()).isEqualTo(PaymentOutcome.DONE);
    assertThat(bank.has("NORTH")).isEqualTo(60_00);
  }

  private void overtakeEachAttempt(int attempt) {
    program.beforeMove =
        () -> {
          program.pay(new PayOut("SOUTH", "EUR", 1, "cent-" + attempt));
          overtakeEachAttempt(attempt + 1);
        };
  }

  @Test
  void anOrderIsNotBookedWhileItsFolderIsUnusable() throws IOException {
    program.approve(PAY_OUT);
    Files.createDirectories(program.out.getParent());
    Files.createFile(program.out);

    assertThatThrownBy(program.runner::finish).isInstanceOf(OrderNotWritten.class);
    assertThat(bank.has("NORTH")).isEqualTo(100_00);
    assertThat(program.refusals).as("no alarm of a booked pay-out without its file").isEmpty();

    Files.delete(program.out);
    assertThat(serve()).isEqualTo(1);
    assertThat(bank.has("NORTH")).isEqualTo(60_00);
  }

  @Test
  void aServerThatACommandOvertakesWritesNoSecondAdvice() throws IOException {
    removeNostro();
    program.beforeMove =
        () ->
            assertThatCode(
                    () -> {
                      program.payOuts().pay(PAY_OUT, "anna");
                      assertThat(takeFiles()).isEqualTo(1);
                    })
                .doesNotThrowAnyException();

    assertThat(serve()).isZero();

    assertThat(schedule.due()).isEmpty();
    assertThat(bank.has("NORTH")).isEqualTo(60_00);
  }

  @Test
  void aPayOutThatWasAdvisedIsNotOrderedOnceTheCurrencyHasANostroAccount() throws IOException {
    BankTables withNostro = bank.tables;
    removeNostro();
    assertThat(serve()).isEqualTo(1);
    bank.tables = withNostro;

    assertThat(program.pay(PAY_OUT).outcome()).isEqualTo(PaymentOutcome.DONE_BEFORE);

    assertThat(serve()).isZero();
    assertThat(bank.has("NORTH")).isEqualTo(60_00);
  }

  @Test
  void aMissingAdviceIsStillWrittenOnceTheCurrencyHasANostroAccount() throws IOException {
    BankTables withNostro = bank.tables;
    removeNostro();
    program.afterMove =
        () -> {
          throw new IllegalStateException("killed");
        };
    assertThatThrownBy(() -> program.payOuts().pay(PAY_OUT, "anna")).hasMessage("killed");
    bank.tables = withNostro;

    assertThat(program.pay(PAY_OUT).file().orElseThrow())
        .content()
        .contains(">40.00<")
        .doesNotContain("UETR");
    assertThat(bank.has("NORTH")).isEqualTo(60_00);
  }

  @ParameterizedTest
  @CsvSource({
    // automatic | a server runs before the statement is imported
    "true,  true",
    "true,  false",
    "false, true",
    "false, false",
  })
  void anApprovedOrderThatTheBankPaidBeforeARecoveryIsNotSentAgain(
      boolean isAutomatic, boolean isServedFirst) throws IOException {
    program.approve(PAY_OUT);
    long approvedNs = bank.ledger.newestNs();
    String name = program.payApproved(PAY_OUT).name().instruction();
    takeFiles();
    recover(approvedNs);
    if (!isAutomatic) {
      schedule.end(PAY_OUT);
    }
    if (isServedFirst) {
      assertThat(serve()).isZero();
    }
    bank.load(TestBank.mt940("2/1", "200,", "160,", ":61:DAYD40,NTRF" + name));

    assertThat(serve()).isZero();

    assertThat(program.pay(PAY_OUT).outcome()).isEqualTo(PaymentOutcome.DONE_BEFORE);
    assertThat(takeFiles()).isZero();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # after a recovery, the pay-out is | still due | undecided | later orders | NORTH at last
          in no statement                    | true      | 1         | 0            | 100
          debited by the bank                | false     | 0         | 0            | 60
          withdrawn                          | false     | 0         | 0            | 100
          released                           | true      | 0         | 1            | 60
          """)
  void screeningEndsOrListsAForgottenPayOutButNeverRequestsIt(
      String state, boolean isDue, int undecided, int orders, long north) throws IOException {
    String name = program.payApproved(PAY_OUT).name().instruction();
    takeFiles();
    recover(fundedNs);
    program.runner.screen(schedule.due(), schedule);
    ForgottenPayOuts forgotten = program.orders().forgotten().payOuts();
    ForgottenDecisions decisions = new ForgottenDecisions(bank.money, bank.tables);
    switch (state) {
      case "in no statement" -> {}
      case "debited by the bank" ->
          bank.load(TestBank.mt940("2/1", "200,", "160,", ":61:DAYD40,NTRF" + name));
      case "withdrawn" -> decisions.withdraw(forgotten.undecided().get(0), "anna");
      case "released" -> decisions.release(forgotten.undecided());
      default -> throw new IllegalArgumentException(state);
    }
    bank.ledger.approveAll();

    program.runner.screen(schedule.due(), schedule);

    assertThat(schedule.due().contains(PAY_OUT)).isEqualTo(isDue);
    assertThat(forgotten.undecided()).hasSize(undecided);
    assertThat(bank.ledger.awaitingApproval()).isEmpty();
    assertThat(takeFiles()).isZero();
    assertThat(serve()).isEqualTo(orders);
    assertThat(bank.has("NORTH")).isEqualTo(north * 100);
  }

  @Test
  void aForgottenAdviceThatIsConfirmedDebitsTheMemberOnce() throws IOException {
    removeNostro();
    assertThat(serve()).isEqualTo(1);
    recover(fundedNs);
    schedule.due.add(PAY_OUT);
    assertThat(serve()).as("while it is undecided").isZero();
    ForgottenPayOuts forgotten = program.orders().forgotten().payOuts();
    new ForgottenDecisions(bank.money, bank.tables).confirm(forgotten.undecided().get(0));
    assertThat(bank.ledger.approveAll()).containsExactly("created");

    assertThat(program.payOuts().pay(PAY_OUT, "anna").outcome())
        .isEqualTo(PaymentOutcome.DONE_BEFORE);

    assertThat(serve()).isZero();
    assertThat(schedule.due()).isEmpty();
    assertThat(bank.has("NORTH")).isEqualTo(60_00);
  }

  /** Releases up to 0.6 booked an advice without an entry, and ended the pay-out after its file. */
  @ParameterizedTest
  @CsvSource({
    // a recovery since the booking | advices
    "false, 1",
    "true,  0",
  })
  void anUnendedPayOutOfAnEarlierReleaseGetsItsAdviceUnlessARecoveryMayHideIt(
      boolean isRecovered, int advices) throws IOException {
    removeNostro();
    bank.ledger.submit(program.rows(PAY_OUT)).join();
    if (isRecovered) {
      recover(bank.ledger.newestNs());
    }

    assertThat(List.of(serve(), serve())).containsExactly(advices, 0);

    assertThat(schedule.due()).isEmpty();
    assertThat(bank.has("NORTH")).isEqualTo(60_00);
  }

  @Test
  void aServerLeavesRoomAtControlAndRequestsTheRestLater() throws IOException {
    schedule.due.clear();
    for (int number = 0; number < 140; number++) {
      schedule.due.add(new PayOut("NORTH", "EUR", 1, "small-" + number));
    }
    program.runner.order(schedule);

    assertThat(bank.ledger.awaitingApproval()).hasSize(192);
    assertThat(serve()).isEqualTo(140);
  }
}
