package io.tallystick.nostro;

import static io.tallystick.nostro.TestBank.numbered;
import static io.tallystick.nostro.TestBank.statement;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tallystick.nostro.match.BookingDay;
import io.tallystick.nostro.match.BookingDays;
import io.tallystick.nostro.match.ItemKind;
import io.tallystick.nostro.order.PayOut;
import io.tallystick.program.ledger.PaymentOutcome;
import io.tallystick.program.memory.InMemoryLedger;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Two people decide a booking day or a gap. Statements are written as in {@link BookingDaysTest}.
 */
final class DayDecisionsTest {
  @TempDir Path folder;
  private TestBank bank;

  @BeforeEach
  void open() {
    bank = new TestBank(folder);
  }

  private void load(String... files) throws IOException {
    for (String file : files) {
      bank.load(BookingDaysTest.swept(file));
    }
  }

  private String day() {
    return bank.item(ItemKind.CONFLICT).name();
  }

  private String gap() {
    return bank.item(ItemKind.GAP).name();
  }

  private void approve(PaymentOutcome request) {
    bank.approve(request);
    bank.saveBooks();
    bank.restart();
    bank.bookDue();
  }

  private void assertState(long euros, String questions) {
    assertThat(ModelRun.worth(bank, "NORTH")).isEqualTo(euros * 100);
    assertThat(BookingDaysTest.questions(bank)).isEqualTo(questions);
  }

  @Test
  void theApproverReadsTheDifferenceThatIsBooked() throws IOException {
    load("41 0 1000a 700b", "41 0 1000a 70b");
    PaymentOutcome request = bank.decisions().accept(day(), List.of("s2"));

    assertThat(bank.evidence())
        .contains(
            "Reverses a credit of 700.00 EUR",
            "Books a credit of 70.00 EUR",
            "630.00 EUR less for NORTH")
        .doesNotContain("000.00", "Warning");
    bank.approve(request);
    assertState(1700, "INCOMPLETE 0");
    bank.bookDue();
    assertState(1070, "");
    load("41 0 1000a 700b", "41 0 1000a 70b", "T9 0 1000x 70y");
    assertState(1070, "");
  }

  @ParameterizedTest
  @CsvSource({"41 0 7a, contradict each other", "T9 0 7x, different formats"})
  void theApproverIsWarnedOfWhatMayBeBookedTwice(String second, String warning) throws IOException {
    load("41 0 70a", second);
    bank.decisions().accept(day(), List.of("S1", "S2"));

    assertThat(bank.evidence()).contains(warning);
  }

  @Test
  void formatsThatDisagreeMustBeNamed() throws IOException {
    load("41 0 70a", "T9 0 7x", "42 1");

    assertThatThrownBy(() -> bank.decisions().accept(day()))
        .hasMessageContaining("choose among S1");
    assertThatThrownBy(() -> bank.decisions().accept(day(), List.of("S3")))
        .hasMessageContaining("S3 is no statement");
  }

  @Test
  void whatIsExcludedStaysExcludedUntilTheDayIsDecidedAgain() throws IOException {
    load("41 0 70a", "41 0 7a");
    String day = day();
    approve(bank.decisions().dismiss(day, /* isCorrected= */ false));
    load("41 0 7a", "42 1");
    assertState(70, "");

    approve(bank.decisions().accept(day, List.of("S2")));
    assertState(7, "");
    approve(bank.decisions().accept(day, List.of("S1")));
    assertState(70, "");
  }

  @Test
  void aSurplusOnADecidedDayOnlyAsks() throws IOException {
    load("41 0 70a", "41 0 7a");
    approve(bank.decisions().accept(day()));
    load("42 0 7b");
    assertState(7, "CONFLICT 0");

    approve(bank.decisions().accept(day()));
    assertState(14, "");
  }

  @Test
  void aRequestFailsIfItsLinesWereBookedWhileItWaited() throws IOException {
    load("41 0 50", "42 0 50");
    bank.decisions().accept(day());
    load("T9 0 50 50");

    assertThat(bank.ledger.approveAll()).singleElement().isNotEqualTo("created");
    bank.bookDue();
    assertState(100, "");
  }

  @Test
  void ofTwoRequestsForADayOneIsBooked() throws IOException {
    load("41 0 70a", "41 0 7a", "41 0 8a");
    bank.decisions().accept(day(), List.of("S2"));
    bank.decisions().accept(day(), List.of("S3"));

    assertThat(bank.ledger.approveAll()).hasSize(2).containsOnlyOnce("created");
    bank.bookDue();
    assertState(7, "");
  }

  @Test
  void reversingSpentMoneyMakesADebt() throws IOException {
    bank.load(numbered(41, statement("0", 100, 800, "0 C700 NORTH a")));
    new PayingBank(bank, folder.resolve("bank"))
        .payApproved(new PayOut("NORTH", "EUR", 600_00, "out"));
    bank.load(numbered(41, statement("0", 100, 170, "0 C70 NORTH a")));
    approve(bank.decisions().accept(day()));

    assertState(-530, "");
    assertThat(bank.has("NORTH")).isZero();
  }

  @Test
  void anExcludedCreditThatWasSplitBecomesAnOpenDebit() throws IOException {
    bank.load(numbered(41, statement("0", 100, 170, "0 C70 - a")));
    approve(bank.decisions().assign(bank.item(70_00).name(), "NORTH", 30_00));
    approve(bank.decisions().assign(bank.item(40_00).name(), "NORTH"));
    bank.load(numbered(41, statement("0", 100, 107, "0 C7 SOUTH a")));
    approve(bank.decisions().accept(day()));
    approve(bank.decisions().assign(bank.item(-70_00).name(), "NORTH"));

    bank.assertReconciled(0, 7_00);
  }

  @Test
  void aCorrectedValueDateDefersTheCredit() throws IOException {
    String original = numbered(41, statement("0", 100, 170, "0 C70 NORTH a"));
    bank.load(original);
    bank.load(
        original.replace(
            ":61:" + TestBank.swift(TestBank.DAY),
            ":61:" + TestBank.swift(TestBank.DAY.plusDays(3))));
    approve(bank.decisions().accept(day()));

    assertState(0, "");
    assertThat(bank.forward()).isEqualTo(70_00);
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 150, 400})
  void aLargeDifferenceTakesOneApprovalAndSurvivesACrash(int requests) throws IOException {
    load("41 0" + " 5 2".repeat(200), "41 0" + " 5 3".repeat(200));
    bank.approve(bank.decisions().accept(day()));
    bank.ledger.loseAnswerAfter(requests);
    assertThatThrownBy(bank::bookDue).isInstanceOf(InMemoryLedger.AnswerLostException.class);
    bank.restart();
    bank.bookDue();

    assertState(1600, "");
  }

  @Test
  void anAssignedGapIsNotCreditedAgainByItsStatement() throws IOException {
    load("41 0", "43 2");
    assertThatThrownBy(() -> bank.decisions().assign(gap(), "NORTH"))
        .hasMessageContaining("--amount");
    approve(bank.decisions().assign(gap(), "NORTH", 700_00));
    assertState(700, "GAP 2");
    approve(bank.decisions().dismiss(gap(), /* isCorrected= */ false));
    load("44 2 5b");
    assertState(705, "");

    load("42 1 700a");
    assertState(705, "UNIDENTIFIED 1");
  }

  @Test
  void aStatementOfAGapThatWasDeclaredEmptyOnlyAsks() throws IOException {
    load("41 0", "43 2");
    approve(bank.decisions().dismiss(gap(), /* isCorrected= */ false));
    bank.assertReconciled(0, 0);

    load("42 1 700a");
    assertState(0, "CONFLICT 1");
    approve(bank.decisions().accept(day()));
    assertState(700, "");
  }

  @Test
  void aGapWithAnAmountCannotBeDismissed() throws IOException {
    bank.load(statement("1", 150, 150));

    assertThatThrownBy(() -> bank.decisions().dismiss(gap(), /* isCorrected= */ false))
        .hasMessageContaining("assign");
  }

  @Test
  void aGapsAssignmentFailsIfItsStatementArrivedWhileItWaited() throws IOException {
    load("41 0 100a", "43 2 200c");
    bank.decisions().assign(gap(), "NORTH", 700_00);
    load("42 1 700b");

    assertThat(bank.ledger.approveAll()).singleElement().isNotEqualTo("created");
    assertState(1000, "");
  }

  @Test
  void aGapsAssignmentOutlastsTheNextDaysStatement() throws IOException {
    load("41 0 100a", "43 2 200c");
    PaymentOutcome request = bank.decisions().assign(gap(), "NORTH", 700_00);
    load("44 3");

    approve(request);
    assertState(1000, "GAP 2");
  }

  @ParameterizedTest
  @ValueSource(ints = {42, 43})
  void aCorrectionThatWithdrawsACreditIsHeld(int number) throws IOException {
    bank.load(
        numbered(
            42, statement("0", 100, 950, "0 C100 NORTH a", "0 C700 NORTH b", "0 C50 NORTH c")));
    bank.load(numbered(number, statement("0", 100, 250, "0 C100 NORTH a", "0 C50 NORTH c")));
    assertState(850, "CONFLICT 0");

    approve(bank.decisions().accept(day()));
    bank.assertReconciled(150_00, 0);
  }

  @Test
  void theApproverIsWarnedOfAPageThatIsLeftOut() throws IOException {
    load("41/1+ 0 50a", "41/2 0 70b", "41/1+ 0 50a", "41/2 0 7b");
    assertThat(bank.decisions().difference(day(), List.of("S3")))
        .anyMatch(line -> line.contains("lacks pages"));
    assertThat(bank.decisions().difference(day(), List.of()))
        .noneMatch(line -> line.contains("Warning"));

    approve(bank.decisions().accept(day()));
    assertState(57, "");
  }

  @Test
  void undatedLinesThatMayRepeatAnEarlierDayAreHeldUntilTheWholeDayIsNamed() throws IOException {
    bank.passTo(1);
    bank.load(statement("0", 100, 157, "0 C7 NORTH", "0 C50 NORTH"));
    bank.load(
        TestBank.withoutBookingDates(
            statement("0-1", 100, 166, "0 C50 NORTH", "0 C7 NORTH", "1 C9 NORTH")));
    bank.load("950\n" + statement("1", 157, 166, "1 C9 NORTH"));
    assertState(57, "CONFLICT 1");
    BookingDays days = bank.saveBooks().days();
    BookingDay asked = days.on(TestBank.DAY.plusDays(1)).orElseThrow();
    assertThat(asked.parts())
        .filteredOn(part -> days.holds(asked, part))
        .extracting(part -> part.statement().label())
        .containsExactly("S2");

    String day =
        bank.money.ids().itemName(TestBank.NOSTRO.name() + "/day/" + TestBank.DAY.plusDays(1));
    PaymentOutcome request = bank.decisions().accept(day, List.of("S3"));
    assertThat(bank.evidence()).doesNotContain("Warning");
    approve(request);
    bank.assertReconciled(66_00, 0);
  }

  @Test
  void theApproverReadsWhyTheLinesToBookWereHeld() throws IOException {
    bank.passTo(1);
    bank.load(TestBank.withoutBookingDates(statement("0", 100, 150, "0 C50 NORTH")));
    bank.load(TestBank.withoutBookingDates(statement("1", 100, 157, "1 C50 NORTH", "1 C7 NORTH")));

    bank.decisions()
        .accept(
            bank.money.ids().itemName(TestBank.NOSTRO.name() + "/day/" + TestBank.DAY.plusDays(1)),
            List.of());

    assertThat(bank.evidence()).contains("Warning: S2", "may repeat those of " + TestBank.DAY);
  }

  @Test
  void theApproverOfAGapIsWarnedOfItsNotices() throws IOException {
    bank.load(TestBank.notice("910", "N-1", "50,", ":52A:NORTATWW"));
    bank.load(statement("1", 150, 150));
    assertThatThrownBy(() -> bank.decisions().assign(gap(), "NORTH"))
        .hasMessageContainingAll("notices have credited", "--further");
    bank.decisions().further().assign(gap(), "NORTH");

    assertThat(bank.evidence()).contains("Warning", "credited 50.00 EUR to NORTH");
  }

  @Test
  void aReopenedCreditIsReversedFromSuspense() throws IOException {
    bank.load(numbered(41, statement("0", 100, 800, "0 C700 NORTH a")));
    bank.load(numbered(41, statement("0", 100, 170, "0 C70 NORTH a")));
    approve(bank.decisions().takeBack(bank.reconcile().matched().get(0).name()));
    assertThat(bank.has("NORTH")).isZero();

    approve(bank.decisions().accept(day()));
    bank.assertReconciled(70_00, 0);
  }
}
