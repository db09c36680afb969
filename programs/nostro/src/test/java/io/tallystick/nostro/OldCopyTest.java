package io.tallystick.nostro;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tallystick.nostro.money.BankTables;
import io.tallystick.nostro.order.PayOut;
import io.tallystick.nostro.payout.PayOutFolders;
import io.tallystick.program.error.ProgramError;
import io.tallystick.program.ledger.PaymentOutcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A node that is started on an old copy of its folder pays nothing until it is recovered. */
class OldCopyTest {
  private static final PayOut FIRST = new PayOut("NORTH", "EUR", 100_00, "a-1");
  private static final PayOut SECOND = new PayOut("NORTH", "EUR", 100_00, "a-2");

  @TempDir Path folder;
  private TestBank bank;
  private PayingBank program;
  private long copiedNs;

  /** As by default, the program's folder is within the node's. */
  @BeforeEach
  void payInAndCopy() throws IOException {
    bank = new TestBank(folder);
    bank.money.type("NORTH", 100_00, "EUR", "in-1");
    Files.createDirectories(folder.resolve("data"));
    Files.createFile(folder.resolve("data/group"));
    Files.createDirectory(folder.resolve("data/segments"));
    copy();
    restart();
  }

  private void copy() {
    copiedNs = bank.ledger.newestNs();
    bank.ledger.pass(Duration.ofMinutes(1));
  }

  private void restart() {
    bank.restart();
    program = new PayingBank(bank, folder.resolve("data/cards/bank"));
  }

  private void putCopyBack() throws IOException {
    bank.ledger.startOldCopy(copiedNs);
    Files.move(
        folder.resolve("data/cards"), Files.createTempDirectory(folder, "lost").resolve("cards"));
    restart();
  }

  private void recover() {
    bank.ledger.recover(bank.ledger.newestNs(), 0);
    bank.ledger.confirmRestore();
    restart();
  }

  private void assertStopped(PayOut payOut) {
    assertThatThrownBy(() -> program.payWithApproval(payOut))
        .hasMessageContaining("./tallystick recover")
        .hasFieldOrPropertyWithValue("code", ProgramError.LEDGER_OUTDATED.code());
    assertThat(bank.has("NORTH")).isEqualTo(100_00);
    assertThat(folder.resolve("data/cards/bank/out")).doesNotExist();
  }

  @ParameterizedTest
  @ValueSource(strings = {"order", "advice"})
  void noReferenceIsPaidOnACopyThatLacksAPayOut(String kind) throws IOException {
    if (kind.equals("advice")) {
      bank.tables = new BankTables(List.of(), List.of(), TestBank.MEMBERS);
    }
    program.payWithApproval(FIRST);

    putCopyBack();

    assertStopped(FIRST);
    assertStopped(SECOND);
  }

  @Test
  void aServerDoesNotBookAnOrderThatWasApprovedBeforeTheCopy() throws IOException {
    program.approve(FIRST);
    copy();
    program.serve();
    assertThat(bank.has("NORTH")).isZero();

    putCopyBack();

    assertThatThrownBy(program::serve).hasMessageContaining("old copy");
    assertThat(bank.has("NORTH")).isEqualTo(100_00);
  }

  @Test
  void whatAServerHasFoundStopsACommandThatHasNoMarks() throws IOException {
    program.payWithApproval(FIRST);
    putCopyBack();
    assertThatThrownBy(program::serve).hasMessageContaining("old copy");

    program.folders = PayOutFolders.ofBank(folder.resolve("elsewhere/bank"));

    assertStopped(SECOND);
  }

  @Test
  void aServerFindsTheMarkOfACommandThatNamedOnlyItsFolderOfOrders() throws IOException {
    Path bankFiles = folder.resolve("cards/bank");
    program.folders =
        PayOutFolders.ofCommand(folder.resolve("none"), Optional.of(bankFiles.resolve("out")));
    program.payWithApproval(FIRST);
    bank.ledger.startOldCopy(copiedNs);
    bank.restart();

    assertThatThrownBy(new PayingBank(bank, bankFiles)::serve).hasMessageContaining("old copy");
  }

  @Test
  void aCopyThatHasTheLatestPayOutContinues() throws IOException {
    program.payWithApproval(FIRST.withAmount(40_00));
    copy();
    bank.money.type("SOUTH", 1_00, "EUR", "in-2");

    putCopyBack();

    assertThat(program.payWithApproval(SECOND.withAmount(60_00)).file()).isPresent();
  }

  @Test
  void anotherLedgerInTheSameFolderIsNotStopped() throws IOException {
    program.payWithApproval(FIRST);

    bank = new TestBank(folder);
    bank.money.type("NORTH", 100_00, "EUR", "in-1");
    restart();

    assertThat(program.payWithApproval(SECOND).outcome()).isEqualTo(PaymentOutcome.DONE);
  }

  @Test
  void aRecoveryEndsTheStopEvenIfItRepeatsAnEpochAndTheNextOldCopyIsFound() throws IOException {
    for (int time = 0; time < 3; time++) {
      assertThat(program.payWithApproval(SECOND).outcome()).isEqualTo(PaymentOutcome.DONE);
      putCopyBack();
      assertStopped(SECOND);

      recover();
      assertThat(bank.ledger.epoch()).isEqualTo(1_000);
    }
  }

  @Test
  void onlyTheLatestMarkIsKeptInEachPlace() throws IOException {
    program.payWithApproval(FIRST.withAmount(40_00));
    program.payWithApproval(SECOND.withAmount(60_00));

    try (Stream<Path> files = Files.walk(folder)) {
      assertThat(files.filter(file -> file.getParent().endsWith(".tallystick-booked")))
          .map(file -> file.getParent().getParent())
          .containsExactlyInAnyOrder(folder, folder.resolve("data/cards/bank"));
    }
  }
}
