package io.tallystick.nostro;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tallystick.nostro.money.BankTables;
import io.tallystick.nostro.order.PayOut;
import io.tallystick.nostro.payout.PayOutFolders;
import io.tallystick.nostro.payout.PayOuts.Paid;
import io.tallystick.nostro.payout.UnwrittenFiles;
import io.tallystick.options.lease.LeaseNote;
import io.tallystick.options.lease.LeaseNote.Kind;
import io.tallystick.options.lease.LeasedProgram;
import io.tallystick.program.event.LeaseRecorded;
import io.tallystick.program.inbox.FolderId;
import io.tallystick.program.ledger.PaymentOutcome;
import io.tallystick.program.ledger.SharedAccounts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** An order is written in the program's folder, or its money does not move. */
class OrderFolderTest {
  private static final PayOut FIRST = new PayOut("NORTH", "EUR", 10_00, "out-1");
  private static final PayOut SECOND = new PayOut("NORTH", "EUR", 20_00, "out-2");

  @TempDir Path folder;
  private TestBank bank;
  private int leases;

  @BeforeEach
  void payIn() {
    bank = new TestBank(folder);
    bank.money.type("NORTH", 100_00, "EUR", "in-1");
  }

  private PayingBank in(String name) {
    Path banks = folder.resolve(name).resolve("bank");
    PayingBank program = new PayingBank(bank, banks);
    program.folders = PayOutFolders.ofBank(banks);
    return program;
  }

  /** In the form that 0.8 writes too. */
  private void lease(Kind kind, String name) {
    LeaseNote.Server server = new LeaseNote.Server("host", 1, 2, FolderId.of(folder.resolve(name)));
    LeaseRecorded event =
        new LeaseRecorded(LeasedProgram.CARDS_CODE, new LeaseNote(kind, 1, server));
    bank.ledger.open(SharedAccounts.anchors());
    bank.ledger
        .submit(List.of(event.numbered(new LeaseRecorded.Series(LeasedProgram.CARDS, 0), ++leases)))
        .join();
  }

  private List<Path> files() throws IOException {
    try (Stream<Path> all = Files.walk(folder)) {
      return all.filter(file -> file.toString().endsWith(".xml")).toList();
    }
  }

  private List<String> places() throws IOException {
    return files().stream().map(file -> folder.relativize(file).getName(0).toString()).toList();
  }

  @ParameterizedTest
  @ValueSource(strings = {"order", "advice"})
  void aCommandElsewhereLeavesItsFileToTheActiveServer(String kind) throws IOException {
    if (kind.equals("advice")) {
      bank.tables = new BankTables(List.of(), List.of(), TestBank.MEMBERS);
    }
    lease(Kind.HELD, "live");

    Paid paid = in("other").payWithApproval(FIRST);
    assertThat(paid.report().remark().orElseThrow()).contains("the server writes");
    assertThat(in("other").payWithApproval(FIRST).outcome()).isEqualTo(PaymentOutcome.DONE_BEFORE);
    in("other").serve();
    assertThat(places()).isEmpty();

    in("live").serve();

    assertThat(places()).containsExactly("live");
    assertThat(files().get(0)).content().doesNotContain("PssblDplct");
    assertThat(in("other").payWithApproval(FIRST).file()).isEmpty();
    assertThat(bank.has("NORTH")).isEqualTo(90_00);
  }

  @Test
  void aSecondAttemptOfTheServerIsAPossibleDuplicate() throws IOException {
    lease(Kind.HELD, "live");
    in("other").payWithApproval(FIRST);
    bank.ledger.loseAnswerAfter(0);
    assertThatThrownBy(in("live").runner::finish).isInstanceOf(RuntimeException.class);

    bank.ledger.pass(UnwrittenFiles.BOOKERS_TIME);
    in("live").serve();

    assertThat(files())
        .singleElement()
        .satisfies(file -> assertThat(file).content().contains("PssblDplct"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"stopped", "killed", "never started"})
  void withoutAServerACommandElsewhereMovesNoMoney(String server) throws IOException {
    switch (server) {
      case "stopped" -> lease(Kind.RELEASED, "live");
      case "killed" -> {
        lease(Kind.HELD, "live");
        bank.ledger.pass(LeaseNote.DURATION);
      }
      default -> {}
    }
    in("live").payWithApproval(FIRST);

    assertThatThrownBy(() -> in("other").payWithApproval(SECOND))
        .hasFieldOrPropertyWithValue("code", "folder_differs");
    PayingBank elsewhere = in("other");
    elsewhere.serve();
    assertThat(elsewhere.refusals).containsExactly("folder_differs");
    assertThat(bank.has("NORTH")).isEqualTo(90_00);

    assertThat(in("live").payWithApproval(SECOND).outcome()).isEqualTo(PaymentOutcome.DONE);
    assertThat(places()).containsExactly("live", "live");
  }

  @ParameterizedTest
  @ValueSource(strings = {"moved", "served", "recovered"})
  void aProgramCanGetANewFolder(String how) throws IOException {
    in("old").payWithApproval(FIRST);
    switch (how) {
      case "moved" -> Files.move(folder.resolve("old"), folder.resolve("new"));
      case "served" -> lease(Kind.RELEASED, "new");
      default -> {
        bank.ledger.recover(bank.ledger.newestNs(), 0);
        bank.ledger.confirmRestore();
        bank.restart();
      }
    }

    assertThat(in("new").payWithApproval(SECOND).file().orElseThrow())
        .startsWith(folder.resolve("new"));
    assertThatThrownBy(() -> in("old").payWithApproval(new PayOut("NORTH", "EUR", 1, "out-3")))
        .hasFieldOrPropertyWithValue("code", "folder_differs");
  }

  @Test
  void eachDemonstrationPaysOutFromItsOwnFolder() throws IOException {
    FolderId.markAsDemo(folder.resolve("first"));
    in("first").payWithApproval(FIRST);
    FolderId.markAsDemo(folder.resolve("second"));
    in("second").payWithApproval(SECOND);

    assertThat(places()).containsExactlyInAnyOrder("first", "second");
  }

  @ParameterizedTest
  @CsvSource(
      textBlock =
          """
          # --out,       --folder, marks in
          live/bank/out, none,     live/bank/out
          swift,         live,     live/bank
          swift,         none,     swift
          """)
  void aFolderThatAnOperatorNamesGetsTheFile(String out, String usual, String marks)
      throws IOException {
    lease(Kind.RELEASED, "live");
    PayingBank program = in(usual);
    program.folders =
        PayOutFolders.ofCommand(folder.resolve(usual), Optional.of(folder.resolve(out)));

    assertThat(program.payWithApproval(FIRST).file().orElseThrow()).hasParent(folder.resolve(out));
    assertThat(folder.resolve(marks).resolve(".tallystick-booked")).isNotEmptyDirectory();
  }
}
