package io.tallystick.nostro;

import static io.tallystick.nostro.TestBank.DAY;
import static io.tallystick.nostro.TestBank.NOSTRO;
import static io.tallystick.nostro.TestBank.mt940;
import static io.tallystick.nostro.TestBank.mt940On;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tallystick.nostro.money.BankTables;
import io.tallystick.nostro.order.OrderState;
import io.tallystick.nostro.order.PayOut;
import io.tallystick.nostro.orderbook.OrderBook.Placed;
import io.tallystick.nostro.payout.PayOuts.Paid;
import io.tallystick.nostro.payout.UnwrittenFiles;
import io.tallystick.nostro.simulator.BankAnswer;
import io.tallystick.nostro.simulator.PacsFile;
import io.tallystick.program.inbox.MemberFolders;
import io.tallystick.program.ledger.Ops;
import io.tallystick.program.ledger.PaymentOutcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Payment orders from their approval to the bank's answers. */
final class PaymentOrdersTest {
  private static final PayOut PAY_OUT = new PayOut("NORTH", "EUR", 40_00, "out-1");

  @TempDir Path folder;
  private TestBank bank;
  private Path out;
  private PayingBank program;

  @BeforeEach
  void payIn() {
    bank = new TestBank(folder);
    bank.money.type("NORTH", 100_00, "EUR", "in-1");
    program = new PayingBank(bank, folder.resolve("bank"));
    out = program.out;
  }

  private Paid pay(PayOut payOut) {
    return program.pay(payOut);
  }

  @Test
  void aChangedAccountNeedsANewApprovalUntilTheMoneyHasMoved() throws IOException {
    assertThat(pay(PAY_OUT).outcome()).isEqualTo(PaymentOutcome.WAITING);
    bank.ledger.approveAll();
    bank.tables = TestBank.tables(List.of(NOSTRO), "AT-OTHER");
    assertThat(pay(PAY_OUT).outcome()).isEqualTo(PaymentOutcome.WAITING);
    assertThat(bank.has("NORTH")).isEqualTo(100_00);
    assertThat(out).doesNotExist();

    bank.ledger.approveAll();
    Path file = pay(PAY_OUT).file().orElseThrow();
    String first = Files.readString(file);
    assertThat(bank.has("NORTH")).isEqualTo(60_00);
    assertThat(first).contains("AT-OTHER").doesNotContain("PssblDplct");

    bank.tables = TestBank.tables(List.of(NOSTRO), "AT-THIRD");
    Paid again = pay(PAY_OUT);
    assertThat(again.outcome()).isEqualTo(PaymentOutcome.DONE_BEFORE);
    assertThat(again.file()).contains(file);
    assertThat(Files.readString(file).replaceFirst("\\s*<PssblDplct>true</PssblDplct>", ""))
        .isEqualTo(first)
        .isNotEqualTo(Files.readString(file));
    assertThat(bank.has("NORTH")).isEqualTo(60_00);
    assertThatThrownBy(() -> pay(new PayOut("NORTH", "EUR", 41_00, "out-1")))
        .hasMessageContaining("another amount was paid out under this reference");
  }

  @Test
  void aPayOutWithoutAnOrderInTheLedgerSendsTheBankNothing() throws IOException {
    bank.ledger.submit(Ops.chain(program.rows(PAY_OUT))).join();

    Paid again = pay(PAY_OUT);

    assertThat(again.outcome()).isEqualTo(PaymentOutcome.DONE_BEFORE);
    assertThat(again.file()).isEmpty();
    assertThat(out).doesNotExist();
  }

  @Test
  void aMissingInstructionRefusesThePayOutBeforeMoneyMoves() {
    bank.tables = new BankTables(List.of(NOSTRO), List.of(), TestBank.MEMBERS);

    assertThatThrownBy(() -> pay(PAY_OUT))
        .hasMessageContaining("settlement-instructions has no row for NORTH in EUR");
    assertThat(bank.has("NORTH")).isEqualTo(100_00);
  }

  /** "Aa" and "BB" have the same hash code. */
  @Test
  void noOrderIsLostWhenTheProgramDiesBeforeItsFileIsWritten() throws IOException {
    program.afterMove =
        () -> {
          throw new IllegalStateException("killed");
        };
    for (String reference : List.of("Aa", "BB")) {
      PayOut payOut = new PayOut("NORTH", "EUR", 10_00, reference);
      pay(payOut);
      bank.ledger.approveAll();
      assertThatThrownBy(() -> pay(payOut)).hasMessage("killed");
    }

    program.afterMove = () -> {};
    program.serve();
    assertThat(out).as("their bookers have a minute").isEmptyDirectory();
    bank.ledger.pass(UnwrittenFiles.BOOKERS_TIME);
    program.serve();
    assertThat(program.refusals).isEmpty();

    assertThat(MemberFolders.visible(out))
        .hasSize(2)
        .allSatisfy(file -> assertThat(file).content().contains("<PssblDplct>true"));
    try (var files = Files.list(out)) {
      assertThat(files).hasSize(2);
    }
  }

  private enum Answer {
    REJECTED,
    RETURNED,
    CREDITED,
    REVERSED,
    DEBITED
  }

  static List<List<Answer>> answers() {
    return RepeatedReportsTest.orders(List.of(Answer.values()));
  }

  @ParameterizedTest
  @MethodSource("answers")
  void moneyComesBackOnceInWhateverOrderTheBankAnswers(List<Answer> answers) throws IOException {
    Placed order = program.payApproved(PAY_OUT);
    assertThat(bank.has("NORTH")).isEqualTo(60_00);
    int number = 0;
    long balance = 100;
    boolean isBack = false;
    boolean isDebited = false;
    for (Answer answer : answers) {
      number++;
      bank.passTo(number);
      Path file = folder.resolve("answer-" + number);
      String name = order.name().instruction();
      switch (answer) {
        case REJECTED ->
            PacsFile.write(file, new BankAnswer(order.order(), order.name(), "RJCT", "AC04", 0));
        case RETURNED ->
            PacsFile.write(file, new BankAnswer(order.order(), order.name(), "", "AC04", 0));
        default -> {
          boolean isDebit = answer == Answer.DEBITED;
          long closing = balance + (isDebit ? -40 : 40);
          String mark = isDebit ? "D" : answer == Answer.REVERSED ? "RD" : "C";
          Files.writeString(
              file,
              mt940On(
                  DAY.plusDays(number),
                  Integer.toString(number),
                  balance + ",",
                  closing + ",",
                  ":61:DAY" + mark + "40,NTRF" + name));
          balance = closing;
        }
      }
      bank.load(file);
      bank.load(file);
      // A rejection after the debit refunds nothing.
      isBack |= answer != Answer.DEBITED && !(answer == Answer.REJECTED && isDebited);
      isDebited |= answer == Answer.DEBITED;
      assertThat(bank.has("NORTH")).isEqualTo(isBack ? 100_00 : 60_00);
    }
    assertThat(program.find(PAY_OUT).state()).isIn(OrderState.REJECTED, OrderState.RETURNED);
    assertThat(bank.reconcile().unexplained()).as(bank.reconcile().toString()).isZero();
  }

  @Test
  void aDebitOfAnotherAmountDoesNotExecuteTheOrder() throws IOException {
    Placed order = program.payApproved(PAY_OUT);
    bank.load(mt940("1", "100,", "61,", ":61:DAYD39,NTRF" + order.name().instruction()));

    assertThat(program.find(PAY_OUT).state()).isEqualTo(OrderState.ORDERED);
    assertThat(bank.suspense()).isEqualTo(-39_00);
  }
}
