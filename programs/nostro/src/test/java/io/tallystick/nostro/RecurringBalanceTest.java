package io.tallystick.nostro;

import static io.tallystick.nostro.TestBank.numbered;
import static io.tallystick.nostro.TestBank.page;
import static io.tallystick.nostro.TestBank.statement;
import static io.tallystick.nostro.TestBank.withoutBookingDates;
import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.nostro.match.ItemKind;
import io.tallystick.nostro.table.StatementHabits.Coverage;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Two payments of one day have equal amounts and balances, and no reference distinguishes them. */
final class RecurringBalanceTest {
  private static final String IN = statement("0", 100, 150, "0 C50 NORTH");
  private static final String OUT = statement("0", 150, 100, "0 RC50 NORTH");

  @TempDir Path folder;

  static Stream<Arguments> doubts() {
    String inAndOut = statement("0", 100, 100, "0 C50 NORTH", "0 RC50 NORTH");
    String today = TestBank.swift(TestBank.DAY);
    String yesterday = TestBank.swift(TestBank.DAY.minusDays(1));
    return Stream.of(
        Arguments.of(
            "another number", 50, List.of(numbered(1, IN), numbered(2, OUT), numbered(3, IN))),
        Arguments.of(
            "the next number reverses a credit, and has an equal one under its reference",
            50,
            List.of(
                numbered(1, statement("0", 100, 150, "0 C50 NORTH B-1")),
                numbered(2, statement("0", 150, 150, "0 RC50 NORTH B-1", "0 C50 NORTH B-1")))),
        Arguments.of(
            "a statement passes through the one before it",
            57,
            List.of(IN, statement("0", 150, 157, "0 RC50 NORTH", "0 C50 NORTH", "0 C7 NORTH"))),
        Arguments.of(
            "a statement begins like an earlier one, but lacks the lines since",
            57,
            List.of(IN, OUT, statement("0", 100, 157, "0 C50 NORTH", "0 C7 NORTH"))),
        Arguments.of(
            "equal lines cancel out, but have other value dates",
            0,
            List.of(inAndOut, inAndOut.replace(":61:" + today, ":61:" + yesterday))),
        Arguments.of(
            "a late statement leaves the balance as it was",
            57,
            List.of(
                IN,
                statement("0", 150, 157, "0 C7 NORTH"),
                statement("0", 150, 150, "0 C50 NORTH", "0 RC50 NORTH"))),
        Arguments.of(
            "it has the amount of the next statement's line, but another reference",
            57,
            List.of(
                IN,
                statement("0", 150, 157, "0 C7 NORTH B-2"),
                statement("0", 150, 150, "0 C7 NORTH B-1", "0 RC7 NORTH B-1"))));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("doubts")
  void theLastFileIsAnOpenItemAndIsBookedOnceIfAccepted(String name, long north, List<String> files)
      throws IOException {
    TestBank bank = new TestBank(folder);
    String last = files.get(files.size() - 1);
    for (String file : files.subList(0, files.size() - 1)) {
      bank.load(file);
    }

    bank.load(last);
    bank.approve(bank.decisions().accept(bank.item(ItemKind.CONFLICT).name()));
    assertThat(bank.load(last).entries()).isNotEmpty();
    assertThat(bank.load(last).entries()).isEmpty();

    bank.assertReconciled(north * 100, 0);
  }

  @Test
  void anExactCopyIsIgnoredEvenWhereItWouldFillAGap() throws IOException {
    TestBank bank = new TestBank(folder);
    for (String file : List.of(IN, OUT, statement("1", 150, 157, "1 C7 NORTH"), IN)) {
      bank.load(file);
    }

    bank.approve(bank.decisions().assign(bank.item(ItemKind.GAP).name(), "NORTH"));
    bank.assertReconciled(57_00, 0);
  }

  @Test
  void equalLinesOfOverlappingStatementsKeepTheBanksOrder() throws IOException {
    TestBank bank = new TestBank(folder);
    bank.load(statement("0", 108, 120, "0 C5 NORTH", "0 C7 NORTH"));
    bank.load(statement("0", 101, 108, "0 C2 NORTH", "0 C5 NORTH"));
    bank.load(statement("0", 103, 113, "0 C5 NORTH", "0 C5 NORTH"));
    bank.load(statement("0", 100, 103, "0 C1 NORTH", "0 C2 NORTH"));

    bank.assertReconciled(20 * 100, 0);
  }

  @Test
  void aLateStatementThatLeavesTheBalanceAsItWasContradictsNoEarlierOne() throws IOException {
    TestBank bank = new TestBank(folder);
    bank.load(statement("0", 100, 154, "0 C4 NORTH B-1", "0 C50 NORTH"));
    bank.load(statement("0", 154, 164, "0 C10 NORTH"));
    bank.load(statement("0-1", 164, 164));

    bank.load(statement("0", 164, 164, "0 C4 NORTH B-1", "0 RC4 NORTH"));

    bank.assertReconciled(64 * 100, 0);
  }

  @Test
  void neighbouringPagesWhoseLinesCancelOutAreBothBooked() throws IOException {
    TestBank bank = new TestBank(folder);
    bank.passTo(1);
    bank.load(statement("0", 100, 100));
    bank.load(TestBank.lastPage(2, statement("1", 100, 100, "1 C7 SOUTH", "1 RC7 SOUTH")));
    String first = page(1, statement("0-1", 100, 100, "1 C5 NORTH", "1 RC5 NORTH"));

    assertThat(bank.load(first).entries()).isNotEmpty();
    assertThat(bank.items()).isEmpty();
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "the next day has an equal credit, 150, C50, 50, ''",
    "and another, 157, C50 C7, 57, ''",
    "a download may repeat the first day, 107, C50 RC50 C7, 7, CONFLICT 0"
  })
  void anUndatedLineIsARepeatOnlyWithTheRestOfItsDay(
      String name, int closing, String lines, long north, String items) throws IOException {
    TestBank bank = new TestBank(folder);
    bank.passTo(3);
    bank.load(undated("0", 100, 150, "C50"));
    bank.load(undated("0", 150, 100, "RC50"));
    bank.load(undated("0-1", 100, closing, lines));

    assertThat(BookingDaysTest.questions(bank)).isEqualTo(items);
    assertThat(bank.has("NORTH")).isEqualTo(north * 100);
  }

  /** NORTH's lines have no booking date, and the value date of day 3. */
  private static String undated(String days, int opening, int closing, String amounts) {
    String[] lines =
        Stream.of(amounts.split(" ", -1)).map(one -> "3 " + one + " NORTH").toArray(String[]::new);
    return withoutBookingDates(statement(days, opening, closing, lines));
  }

  @Test
  void aDismissedCopyBooksNothing() throws IOException {
    TestBank bank = new TestBank(folder);
    bank.load(numbered(1, IN) + numbered(2, OUT));
    bank.load(numbered(1, IN));
    bank.assertReconciled(0, 0);

    bank.load(numbered(3, IN));
    bank.approve(
        bank.decisions().dismiss(bank.item(ItemKind.CONFLICT).name(), /* isCorrected= */ false));

    bank.assertReconciled(0, 0);
  }

  @Test
  void anOverlapWhoseNewLinesCancelOutComesBeforeTheDaysNextStatement() throws IOException {
    TestBank bank = new TestBank(folder);
    bank.declare(Coverage.SEPARATE);
    bank.passTo(1);

    bank.load(statement("0", 100, 150, "0 C10 NORTH", "0 C40 NORTH"));
    bank.load(statement("0-1", 110, 150, "0 C40 NORTH", "1 C20 SOUTH", "1 RC20 SOUTH"));
    bank.load(statement("1", 150, 180, "1 C30 NORTH"));

    bank.assertReconciled(80_00, 0);
  }
}
