package io.tallystick.nostro;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tallystick.nostro.money.BankTables;
import io.tallystick.nostro.order.PayOut;
import io.tallystick.nostro.orderbook.OrderDecisions;
import io.tallystick.nostro.orderbook.OrderRequests;
import io.tallystick.nostro.payout.UnwrittenFiles;
import io.tallystick.program.ledger.Ops;
import io.tallystick.program.ledger.PaymentOutcome;
import io.tallystick.program.ledger.Posting;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Which booked pay-outs a server writes, whichever release has booked them. */
class UnwrittenFilesTest {
  private static final PayOut PAY_OUT = new PayOut("NORTH", "EUR", 40_00, "out 1");

  @TempDir Path folder;
  private TestBank bank;
  private PayingBank program;

  @BeforeEach
  void payIn() {
    bank = new TestBank(folder);
    bank.money.type("NORTH", 100_00, "EUR", "in-1");
    program = new PayingBank(bank, folder.resolve("bank"));
  }

  private void prepare(String kind) {
    if (kind.equals("order")) {
      program.approve(PAY_OUT);
    } else {
      bank.tables = new BankTables(List.of(), List.of(), TestBank.MEMBERS);
    }
  }

  private void bookAndDie() {
    program.afterMove =
        () -> {
          throw new IllegalStateException("killed");
        };
    assertThatThrownBy(() -> program.payOuts().pay(PAY_OUT, "anna")).hasMessage("killed");
  }

  /** Runs a server for a minute, and takes its files away as the sender to the bank does. */
  private int sent() throws IOException {
    program.serve();
    bank.ledger.pass(UnwrittenFiles.BOOKERS_TIME);
    program.serve();
    try (Stream<Path> all = Files.walk(folder)) {
      List<Path> files = all.filter(file -> file.toString().endsWith(".xml")).toList();
      for (Path file : files) {
        Files.delete(file);
      }
      return files.size();
    }
  }

  private int listed() {
    return new UnwrittenFiles(bank.money).all().size();
  }

  @ParameterizedTest
  @ValueSource(strings = {"order", "advice"})
  void theFileOfAKilledCommandIsListedAndWrittenOnce(String kind) throws IOException {
    prepare(kind);
    bookAndDie();

    assertThat(List.of(listed(), sent(), listed(), sent())).containsExactly(1, 1, 0, 0);
    assertThat(bank.has("NORTH")).isEqualTo(60_00);
  }

  @ParameterizedTest
  @CsvSource(
      textBlock =
          """
          # kind, announcement,           its text,             files
          order,  bank/out/.1.announced,  NORTH/EUR/out 1,      1
          order,  bank/out/.1.announced,  NORTH/EUR/other,      0
          advice, .announced/.1.announced, NORTH EUR 4000 out 1, 1
          advice, .announced/.1.announced, NORTH EUR 4000 other, 0
          """)
  void aManualPayOutOfAnEarlierReleaseEntersOnlyByItsAnnouncement(
      String kind, String announcement, String text, int files) throws IOException {
    prepare(kind);
    OrderRequests requests = new OrderRequests(bank.money);
    List<Posting> chain = new ArrayList<>();
    requests
        .unpaid()
        .forEach(approved -> chain.addAll(requests.placing(approved.order(), 7, Optional.empty())));
    chain.addAll(program.rows(PAY_OUT));
    bank.ledger.submit(Ops.chain(chain)).join();
    Files.createDirectories(folder.resolve(announcement).getParent());
    Files.writeString(folder.resolve(announcement), text);

    assertThat(List.of(sent(), sent())).containsExactly(files, 0);
    assertThat(bank.has("NORTH")).isEqualTo(60_00);
  }

  @ParameterizedTest
  @CsvSource({"order, 1, 0", "advice, 0, 1"})
  void afterARecoveryAServerWritesOnlyWhatItCanMarkAsADuplicate(String kind, int files, int left)
      throws IOException {
    prepare(kind);
    bookAndDie();
    bank.ledger.recover(bank.ledger.newestNs(), 0);
    assertThat(sent()).as("while pay-outs are held").isZero();

    bank.ledger.confirmRestore();

    assertThat(List.of(sent(), listed())).containsExactly(files, left);
    assertThat(program.payOuts().pay(PAY_OUT, "anna").file()).isPresent();
    assertThat(listed()).isZero();
  }

  @ParameterizedTest
  @ValueSource(strings = {"order", "advice"})
  void aBookerThatWakesAfterItsFileWasWrittenDoesNotWriteIt(String kind) throws IOException {
    prepare(kind);
    program.afterMove =
        () -> assertThatCode(() -> assertThat(sent()).isEqualTo(1)).doesNotThrowAnyException();

    assertThat(program.payOuts().pay(PAY_OUT, "anna").outcome()).isEqualTo(PaymentOutcome.DONE);

    assertThat(sent()).isZero();
    assertThat(bank.has("NORTH")).isEqualTo(60_00);
  }

  @Test
  void anOrderThatTheBankHasEndedIsNotWrittenAgain() throws IOException {
    prepare("order");
    bookAndDie();
    new OrderDecisions(bank.money).reject(program.find(PAY_OUT), "anna");
    bank.ledger.approveAll();

    assertThat(List.of(sent(), listed())).containsOnly(0);
  }

  @Test
  void aWithdrawalAndTheBookingOfAnAdviceCompeteForOneId() {
    prepare("advice");
    program.beforeMove = () -> new OrderRequests(bank.money).withdraw(PAY_OUT.key(), "serve");

    assertThatThrownBy(() -> program.payOuts().pay(PAY_OUT, "anna"))
        .hasMessageContaining("was withdrawn");
    assertThat(bank.has("NORTH")).isEqualTo(100_00);
  }
}
