package io.tallystick.nostro;

import static io.tallystick.nostro.TestBank.mt940;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.tallystick.base.TallystickException;
import io.tallystick.client.RowResult;
import io.tallystick.nostro.message.Counterparty;
import io.tallystick.nostro.orderbook.OrderRequests;
import io.tallystick.nostro.payout.PayOuts.Paid;
import io.tallystick.program.inbox.MemberFolders;
import io.tallystick.program.ledger.ForwardingLedger;
import io.tallystick.program.ledger.PaymentOutcome;
import io.tallystick.program.ledger.Posting;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An unidentified credit of 25.00 goes to its payer or to a member, but never to both. */
final class ReturnedCreditTest {
  private static final Counterparty PAYER =
      new Counterparty("DE02120300000000202051", "", "Baker", "BYLADEM1001");

  @TempDir Path folder;
  private TestBank bank;
  private PayingBank program;
  private String item;

  @BeforeEach
  void receiveCredit() throws IOException {
    bank = new TestBank(folder);
    program = new PayingBank(bank, folder.resolve("bank"));
    bank.load(mt940("1", "100,", "125,", ":61:DAYC25,NTRFNONREF"));
    item = bank.item(25_00).name();
  }

  private Paid giveBack(String name) throws IOException {
    return program.returns().giveBack(name, PAYER, "anna");
  }

  private List<Path> orders() throws IOException {
    return program.out.toFile().exists() ? MemberFolders.visible(program.out) : List.of();
  }

  @ParameterizedTest
  @CsvSource({
    // assigned to NORTH | left in suspense
    "2500, 0",
    "1000, 1500",
  })
  void anApprovedReturnIsNotSentOnceTheCreditIsAssigned(long assigned, long left)
      throws IOException {
    giveBack(item);
    bank.ledger.approveAll();
    bank.approve(bank.decisions().assign(item, "NORTH", assigned));

    program.serve();

    assertThat(orders()).isEmpty();
    assertThat(List.of(bank.has("NORTH"), Math.abs(bank.suspense())))
        .containsExactly(assigned, left);
  }

  @Test
  void anAssignmentThatIsApprovedAfterTheReturnFails() throws IOException {
    giveBack(item);
    bank.ledger.approveAll();
    assertThat(bank.decisions().assign(item, "NORTH")).isEqualTo(PaymentOutcome.WAITING);
    program.serve();

    assertThat(bank.ledger.approveAll()).doesNotContain("created");

    assertThat(orders()).hasSize(1);
    assertThat(List.of(bank.has("NORTH"), bank.suspense())).containsOnly(0L);
  }

  @Test
  void anAssignmentWinsEvenAgainstAReturnThatHasPassedItsChecks() throws IOException {
    giveBack(item);
    bank.ledger.approveAll();
    bank.decisions().assign(item, "NORTH");
    bank.money =
        bank.money.on(
            new ForwardingLedger(bank.money.ledger()) {
              @Override
              public CompletableFuture<List<RowResult>> submit(List<Posting> rows) {
                if (rows.stream().anyMatch(row -> row.note().contains("returned to its payer"))) {
                  assertThat(bank.ledger.approveAll()).containsExactly("created");
                }
                return super.submit(rows);
              }
            });

    assertThat(catchThrowableOfType(TallystickException.class, () -> giveBack(item)).code())
        .isEqualTo("item_not_returnable");

    assertThat(orders()).isEmpty();
    assertThat(List.of(bank.has("NORTH"), bank.suspense())).containsExactly(25_00L, 0L);
  }

  @Test
  void aWithdrawnReturnIsRequestedAgainUnderTheNextNumber() throws IOException {
    giveBack(item);
    bank.ledger.approveAll();
    OrderRequests requests = new OrderRequests(bank.money);
    requests.withdraw(requests.called(item + "-1"), "ben");

    assertThat(giveBack(item).outcome())
        .as("needs a new approval")
        .isEqualTo(PaymentOutcome.WAITING);
    bank.ledger.approveAll();
    program.serve();

    assertThat(orders()).hasSize(1);
    assertThat(orders().get(0)).content().contains("<EndToEndId>" + item + "-2<", ">25.00<");
    assertThat(bank.suspense()).isZero();
  }

  @Test
  void anUnexplainedDebitCannotBeReturned() throws IOException {
    bank.load(mt940("2", "125,", "118,", ":61:DAYD7,NTRFNONREF"));
    String debit = bank.item(-7_00).name();

    assertThat(catchThrowableOfType(TallystickException.class, () -> giveBack(debit)).code())
        .isEqualTo("item_not_returnable");
    assertThat(bank.ledger.waiting()).isEmpty();
  }

  @Test
  void noCreditIsReturnedWhileAnEarlierReturnIsUndecided() throws IOException {
    giveBack(item);
    bank.ledger.approveAll();
    bank.ledger.recover(bank.ledger.newestNs(), 0);
    bank.restart();
    program = new PayingBank(bank, folder.resolve("bank"));
    program.serve();
    bank.ledger.confirmRestore();
    bank.load(mt940("2", "125,", "150,", ":61:DAYC25,NTRFNONREF//B-2"));
    String other =
        bank.items().stream()
            .filter(open -> !open.name().equals(item))
            .findAny()
            .orElseThrow()
            .name();

    assertThat(catchThrowableOfType(TallystickException.class, () -> giveBack(other)).code())
        .isEqualTo("pay_out_undecided");
    assertThat(orders()).isEmpty();
  }
}
