package io.tallystick.nostro;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.tallystick.nostro.match.ItemKind;
import io.tallystick.nostro.match.OpenItem;
import io.tallystick.program.ledger.PaymentOutcome;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Ledgers of release 0.7 open unchanged, and their items end by the same commands. Importing their
 * files again reveals the credits that 0.7 has doubled or omitted.
 */
final class StatementsOfRelease07Test {
  @TempDir Path folder;
  private ReleasedBooks released;
  private TestBank bank;

  @ParameterizedTest
  @ValueSource(
      strings = {
        "corrected",
        "skipped",
        "two-formats",
        "open-gap",
        "assigned-gap",
        "contradiction",
        "in-doubt",
        "first-cycle"
      })
  void aLedgerOpensWithTheSameItemsAndBalances(String name) throws IOException {
    open(name);
    bank.bookDue();
    released.assertSameItems();
    released.assertSameBalances();

    bank.saveBooks();
    bank.restart();
    released.assertSameItems();

    released.loadAllAgain();
    released.assertSameBalances();
  }

  @Test
  void aCorrectionThatWasBookedOnTopIsFoundAndReversed() throws IOException {
    open("corrected");
    assertMembers(2_010, 520);

    released.loadAllAgain();
    assertOnlyQuestion(ItemKind.CONFLICT, 1);
    name("42-corrected");

    assertSettledForGood(1_010, 320);
  }

  @Test
  void aSkippedStatementIsFoundAndBooked() throws IOException {
    open("skipped");
    assertMembers(1_010, 220);

    released.loadAllAgain();
    // Statement 43 is of day 2; a gap means that something is missing on or before its day.
    assertThat(questions()).extracting(OpenItem::kind).containsExactly(ItemKind.GAP);
    assertThat(questions().get(0).day())
        .isBetween(TestBank.DAY.plusDays(2), TestBank.DAY.plusDays(3));
    released.load("43");

    assertSettledForGood(1_710, 220);
  }

  @ParameterizedTest
  @ValueSource(strings = {"camt", "41 42"})
  void aDayThatASecondFormatDoubledIsFoundAndReversed(String files) throws IOException {
    open("two-formats");
    assertMembers(2_000, 1_420);

    released.loadAllAgain();
    assertOnlyQuestion(ItemKind.CONFLICT, 0);
    name(files.split(" ", -1));

    assertSettledForGood(1_000, 720);
  }

  @Test
  void anOpenGapCanBeAssigned() throws IOException {
    open("open-gap");

    approve(bank.decisions().assign(bank.item(ItemKind.GAP).name(), "SOUTH"));

    bank.assertReconciled(30_00, 700_00);
  }

  @Test
  void anOpenGapEndsWithTheMissingStatement() throws IOException {
    open("open-gap");

    released.load("42");

    assertSettledForGood(30, 700);
  }

  @Test
  void theStatementOfAnAssignedGapIsNotCreditedAgain() throws IOException {
    open("assigned-gap");
    bank.assertReconciled(30_00, 700_00);

    released.load("42");

    assertMembers(30, 700);
  }

  @ParameterizedTest
  @ValueSource(strings = {"contradiction", "in-doubt"})
  void anOpenStatementCanBeDismissed(String name) throws IOException {
    open(name);

    dismiss(ItemKind.CONFLICT);

    assertThat(questions()).isEmpty();
    released.assertSameBalances();
    released.loadAllAgain();
    released.assertSameBalances();
  }

  @Test
  void aContradictingStatementCanBeAccepted() throws IOException {
    open("contradiction");

    approve(bank.decisions().accept(bank.item(ItemKind.CONFLICT).name()));
    released.load("42");
    dismiss(ItemKind.UNCONFIRMED);

    bank.assertReconciled(40_00, 0);
    released.loadAllAgain();
    assertMembers(40, 0);
  }

  @Test
  void aStatementInDoubtCanBeAccepted() throws IOException {
    open("in-doubt");

    approve(bank.decisions().accept(bank.item(ItemKind.CONFLICT).name()));
    released.load("43");

    assertThat(questions()).isEmpty();
    assertMembers(107, 0);
    released.loadAllAgain();
    assertMembers(107, 0);
  }

  @Test
  void theSecondCycleOfTheUpgradeDayIsBookedOnceBothAreNamed() throws IOException {
    open("first-cycle");

    released.load("42");
    assertOnlyQuestion(ItemKind.CONFLICT, 0);
    released.assertSameBalances();
    name("41", "42");

    assertSettledForGood(1_000, 700);
  }

  private void open(String name) throws IOException {
    released = ReleasedBooks.open("0.7", name, folder);
    bank = released.bank;
  }

  private List<OpenItem> questions() {
    return bank.items().stream().filter(SweptAccount::isQuestion).toList();
  }

  private void name(String... files) {
    List<String> statements = Stream.of(files).map(released::statement).toList();
    approve(bank.decisions().accept(bank.item(ItemKind.CONFLICT).name(), statements));
  }

  private void dismiss(ItemKind kind) {
    approve(bank.decisions().dismiss(bank.item(kind).name(), /* isCorrected= */ false));
  }

  private void approve(PaymentOutcome request) {
    assertThat(request).isEqualTo(PaymentOutcome.WAITING);
    assertThat(bank.ledger.approveAll()).containsExactly("created");
    bank.bookDue();
  }

  private void assertOnlyQuestion(ItemKind kind, int day) {
    assertThat(questions())
        .extracting(OpenItem::kind, OpenItem::day)
        .containsExactly(tuple(kind, TestBank.DAY.plusDays(day)));
  }

  private void assertMembers(long northEuros, long southEuros) {
    assertThat(List.of(bank.has("NORTH"), bank.has("SOUTH")))
        .containsExactly(northEuros * 100, southEuros * 100);
  }

  private void assertSettledForGood(long northEuros, long southEuros) throws IOException {
    assertThat(questions()).isEmpty();
    assertMembers(northEuros, southEuros);
    released.loadAllAgain();
    assertThat(questions()).isEmpty();
    assertMembers(northEuros, southEuros);
  }
}
