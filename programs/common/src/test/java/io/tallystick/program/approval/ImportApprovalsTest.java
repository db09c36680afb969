package io.tallystick.program.approval;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tallystick.program.event.Event;
import io.tallystick.program.event.ImportRequested;
import io.tallystick.program.event.ImportRequested.Subject;
import io.tallystick.program.event.ProgramEvents;
import io.tallystick.program.ledger.Movement;
import io.tallystick.program.ledger.Ops;
import io.tallystick.program.ledger.Posting;
import io.tallystick.program.ledger.RequestingLedger;
import io.tallystick.program.ledger.RequestingLedger.Requester;
import io.tallystick.program.ledger.SharedAccounts;
import io.tallystick.program.memory.InMemoryLedger;
import io.tallystick.protocol.Id;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An approval admits only the content that its approver saw. */
class ImportApprovalsTest {
  @TempDir Path folder;
  private final InMemoryLedger ledger = InMemoryLedger.signed(any -> false);
  private final ImportApprovals approvals = as(Requester.PERSON);

  private ImportApprovals as(Requester requester) {
    return new ImportApprovals(new RequestingLedger(ledger, requester));
  }

  private static boolean admits(ImportApprovals approvals) {
    return approvals.admits(Subject.PAYMENTS, () -> new ShownRows().add("A pays B."));
  }

  @BeforeEach
  void openControl() {
    ledger.open(List.of(SharedAccounts.control()));
    ledger.guardImports();
  }

  @Test
  void aTransferThatDoesNotDebitControlIsNoApproval() {
    admits(approvals);
    Posting request = ledger.waiting().get(0).rows().get(0);
    ledger.expireAll();
    Movement none = Ops.none(SharedAccounts.ANCHOR, SharedAccounts.ANCHORED);
    ledger
        .submit(List.of(Posting.of(request.id(), request.code(), none).with(request.note())))
        .join();
    assertThatThrownBy(() -> admits(approvals)).hasMessageContaining("refused");
    assertThat(undone(Instant.ofEpochSecond(0, ledger.newestNs()))).isEmpty();
  }

  @Test
  void neitherALostPolicyNorAnExpiryNorADeclineIsADeadEnd() {
    ledger.setPolicy(InMemoryLedger.Policy.LOST);
    assertThatThrownBy(() -> admits(approvals)).hasMessageContaining("policy set control");
    ledger.setPolicy(InMemoryLedger.Policy.APPROVERS);
    assertThat(admits(approvals)).isFalse();
    ledger.expireAll();
    assertThat(admits(approvals)).isFalse();
    ledger.declineAll();
    assertThatThrownBy(() -> admits(approvals)).hasMessageContaining("--again");
    assertThat(admits(as(Requester.PERSON_AGAIN))).isFalse();
    assertThat(ledger.approveAll()).containsExactly("created");
    assertThat(admits(approvals)).isTrue();
  }

  private boolean loads(String table, String row) {
    return approvals
        .changeTables(
            Subject.CARD_TABLES,
            List.of(new TableChange(table, 1, "", "h\n" + row, Set.of())),
            List.of(),
            List.of(),
            () -> row)
        .isPresent();
  }

  private List<ImportRequested> undone(Instant now) {
    return new ApprovedImports(ledger)
        .undone(now).stream().map(ApprovedImports.Undone::request).toList();
  }

  @Test
  void aReminderLastsUntilTheImportIsResumedOvertakenOrOld() {
    loads("fees", "a");
    loads("fees", "b");
    loads("caps", "a");
    Instant now = Instant.ofEpochSecond(0, ledger.newestNs());
    assertThat(undone(now)).isEmpty();
    ledger.approveAll();
    assertThat(undone(now)).hasSize(3);
    assertThat(loads("fees", "b")).isTrue();
    assertThat(undone(now)).extracting(ImportRequested::summary).containsExactly("caps (change 1)");
    assertThat(undone(now.plus(Duration.ofDays(8)))).isEmpty();
  }

  @Test
  void aCellCannotForgeALine() {
    loads("fees", "\"a\nNew line 3: \\n\"");
    assertThat(ProgramEvents.read(ledger.awaitingApproval().get(1)).orElseThrow().text())
        .hasLineCount(4);
  }

  /** The file is replaced while it is imported. */
  private Optional<String> imported(String content) throws IOException {
    Path file = Files.writeString(folder.resolve("a.csv"), content);
    return approvals.importFile(
        Subject.TRADES,
        file,
        any -> new ShownRows(),
        path -> {
          Files.writeString(file, "replaced");
          return Files.readString(path);
        });
  }

  @Test
  void theImportedBytesAreTheApprovedOnes() throws IOException {
    assertThat(imported("approved")).isEmpty();
    ledger.approveAll();
    assertThat(imported("edited")).isEmpty();
    assertThat(imported("approved")).contains("approved");
  }

  private static ShownRows manyRowsAnd(String last) {
    ShownRows rows = new ShownRows();
    for (int row = 0; row < 10_000; row++) {
      rows.add("€".repeat(100)).count("payments", "EUR", 1_00, 2);
    }
    return rows.add(last);
  }

  @Test
  void rowsThatDoNotFitAreCountedAndBound() {
    assertThat(approvals.admits(Subject.PAYMENTS, () -> manyRowsAnd("a"))).isFalse();
    assertThat(ledger.awaitingApproval().get(1).note())
        .startsWith(
            "Summary: Queue payments in the payers' names: payments: EUR 10,000.00 in 10000 rows."
                + "\\nTotal of payments: EUR 10,000.00.\\nWarning: 9761 of 10001 rows are not shown");
    ledger.approveAll();
    assertThat(approvals.admits(Subject.PAYMENTS, () -> manyRowsAnd("a"))).isTrue();
    assertThat(approvals.admits(Subject.PAYMENTS, () -> manyRowsAnd("b"))).isFalse();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # before | after   | shown
          ''       | h a     | New line 2: h "a".
          h a b    | h x b   | Changed line 2: h from "a" to "x".
          h a b    | h x a b | New line 2: h "x".
          h a b    | h b     | Removed line 2: h "a".
          h a      | h a a   | New line 3: h "a".
          h a b    | h b a   | Changed line 2: h from "a" to "b". Changed line 3: h from "b" to "a".
          h,i      | h,i "a,b",c | New line 2: h "a,b", i "c".
          currency,fee EUR, | currency,fee EUR,5000000 | Changed line 2: fee from empty to 5000000 (50,000.00 EUR). Unchanged: currency "EUR".
          """)
  void theApproverSeesOldAndNewRows(String before, String after, String shown) {
    TableChange change =
        new TableChange(
            "fees", 2, before.replace(' ', '\n'), after.replace(' ', '\n'), Set.of("fee"));
    assertThat(String.join(" ", change.sentences(ShownRows.CHARS_MAX)))
        .startsWith("Table fees, change 2: " + shown + " The new table");
  }

  @ParameterizedTest
  @CsvSource({
    "925, import approval on",
    "925, import approval off",
    "926, import card_tables 0a A; B",
    "926, import cards 0a A; B",
    "926, import clearing_file 0a A; B",
    "926, import fx_tables 0a A; B",
    "926, import trades 0a A; B",
    "926, import bank_file 0a A; B",
    "926, import payments 0a",
    "925, stored anna fees 0a",
    "925, dropped the trade is settled",
    "925, resumed import payments 0a"
  })
  void storedNotesPrintBackTheSame(int code, String note) {
    Posting row = Posting.of(Id.ZERO, code, Ops.approval(SharedAccounts.ANCHORED)).with(note);
    assertThat(ProgramEvents.read(row).map(Event::note)).contains(note);
  }
}
