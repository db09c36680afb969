package io.tallystick.nostro;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.nostro.money.BankTables;
import io.tallystick.nostro.order.PayOut;
import io.tallystick.nostro.orderbook.OrderRequests;
import io.tallystick.program.ledger.PaymentOutcome;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A pay-out without a nostro account needs a second person, as an order does. */
class AdviceApprovalTest {
  private static final PayOut PAY_OUT = new PayOut("NORTH", "EUR", 40_00, "out-1");

  @TempDir Path folder;
  private TestBank bank;
  private PayingBank program;
  private BankTables withNostro;

  @BeforeEach
  void request() throws IOException {
    bank = new TestBank(folder);
    bank.load(TestBank.statement("0", 100, 200, "0 C100 NORTH F-1"));
    bank.ledger.guardImports();
    withNostro = bank.tables;
    bank.tables = new BankTables(List.of(), List.of(), TestBank.MEMBERS);
    program = new PayingBank(bank, folder.resolve("bank"));
    assertThat(pay(PAY_OUT)).isEqualTo(PaymentOutcome.WAITING);
  }

  private PaymentOutcome pay(PayOut payOut) throws IOException {
    return program.payOuts().pay(payOut, "anna").outcome();
  }

  private long served() throws IOException {
    program.serve();
    return bank.has("NORTH");
  }

  @Test
  void theServerBooksItOnceAfterItsApproval() throws IOException {
    assertThat(served()).isEqualTo(100_00);
    bank.ledger.approveAll();
    assertThat(served()).isEqualTo(60_00);
    assertThat(pay(PAY_OUT)).isEqualTo(PaymentOutcome.DONE_BEFORE);
    assertThat(served()).isEqualTo(60_00);
    assertThat(new OrderRequests(bank.money).unpaid()).isEmpty();
  }

  @Test
  void anApprovalCoversNoOtherAmount() throws IOException {
    bank.ledger.approveAll();
    assertThat(pay(PAY_OUT.withAmount(90_00))).isEqualTo(PaymentOutcome.WAITING);
  }

  @Test
  void aWithdrawnOneIsNotBooked() throws IOException {
    new OrderRequests(bank.money).withdraw(PAY_OUT.key(), "anna");
    bank.ledger.approveAll();
    assertThat(served()).isEqualTo(100_00);
  }

  @Test
  void aNewNostroAccountRequiresTheApprovalOfAnOrder() throws IOException {
    bank.ledger.approveAll();
    bank.tables = withNostro;
    assertThat(served()).isEqualTo(100_00);
    assertThat(bank.ledger.approveAll()).containsExactly("created");
    assertThat(served()).isEqualTo(60_00);
  }
}
