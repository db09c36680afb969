package io.tallystick.nostro;

import static io.tallystick.nostro.TestBank.lastPage;
import static io.tallystick.nostro.TestBank.page;
import static io.tallystick.nostro.TestBank.statement;
import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.nostro.match.ItemKind;
import io.tallystick.nostro.table.StatementHabits.Coverage;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Each page comes in a file of its own, and fits more than one statement. Statements are written as
 * in {@link BookingDaysTest}.
 */
final class LoosePagesTest {
  @TempDir Path folder;

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          downloads overlap in a day | 0/1+ 0 9a, 0/2 1 50b, 0/1+ 1 50c, 0/2 2 7d                  | CUMULATIVE |  66 | CONFLICT 1
          the rival arrives late     | 0/2 1 50b, 0/1+ 1 50c, 0/1+ 0 9a                            | CUMULATIVE | 109 | CONFLICT 1
          a further page is equal    | 0/1+ 0 50a, 0/2 0 50b, 0/1+ 0 50c, 0/2+ 0 50d, 0/3 0 50e    | CUMULATIVE | 100 | CONFLICT 0
          no page has a rival        | 0/1+ 0 50a, 0/2 0 50b                                       | CUMULATIVE | 100 | ''
          numbers tie the pages      | 4/1+ 0 9a, 4/2 1 50b, 5/1+ 1 50c, 5/2 2 7d                  | CUMULATIVE |  66 | ''
          the habit decides          | 0/1+ 0 9a, 0/2 0 9b, 0/1+ 1 50c, 0/2 1 50d                  | SEPARATE   | 118 | ''
          """)
  void aPageThatMayBeNewOrARepeatAsks(
      String name, String files, Coverage habit, long euros, String items) throws IOException {
    TestBank bank = new TestBank(folder);
    bank.declare(habit);
    bank.passTo(2);
    for (String file : files.split(",", -1)) {
      bank.load(BookingDaysTest.swept(file));
      bank.saveBooks();
      bank.restart();
    }

    assertThat(BookingDaysTest.questions(bank)).isEqualTo(items);
    assertThat(bank.has("NORTH")).isEqualTo(euros * 100);
  }

  @ParameterizedTest
  @CsvSource({"CUMULATIVE, 70", "CUMULATIVE, 7", "UNKNOWN, 70", "UNKNOWN, 7"})
  void aFirstPageThatMayCorrectAnotherIsHeld(Coverage habit, int euros) throws IOException {
    TestBank bank = new TestBank(folder);
    bank.declare(habit);
    bank.load(numbered(0, page(1, statement("0", 100, 170, "0 C70 NORTH a"))));
    bank.load(numbered(0, lastPage(2, statement("0", 170, 100, "0 D70 - b"))));
    bank.load(numbered(0, lastPage(2, statement("0", 170, 100, "0 D70 - c"))));
    bank.load(numbered(0, page(1, statement("0", 100, 100 + euros, "0 C" + euros + " SOUTH d"))));

    assertThat(BookingDaysTest.questions(bank)).isEqualTo("CONFLICT 0");
    assertThat(List.of(bank.has("NORTH"), bank.has("SOUTH"))).containsExactly(70_00L, 0L);
  }

  @Test
  void namedPagesWhoseBalancesOverlapLeaveAGapUntilAWholeStatementIsNamed() throws IOException {
    TestBank bank = new TestBank(folder);
    bank.load(numbered(44, page(1, statement("0", 100, 93, "0 D7 -"))));
    bank.load(numbered(44, lastPage(2, statement("0", 93, 100, "0 C7 NORTH"))));
    bank.load(numbered(45, page(1, statement("0", 100, 86, "0 D14 -"))));
    bank.load(numbered(45, page(2, statement("0", 86, 93, "0 C7 NORTH"))));
    bank.load(numbered(45, lastPage(3, statement("0", 93, 100, "0 C7 NORTH"))));
    String day = bank.item(ItemKind.CONFLICT).name();

    bank.approve(bank.decisions().accept(day, List.of("S3", "S2", "S5")));
    bank.bookDue();
    bank.load(numbered(46, statement("1", 100, 100)));
    assertThat(BookingDaysTest.questions(bank)).startsWith("GAP");

    bank.approve(bank.decisions().accept(day, List.of("S3", "S4", "S5")));
    bank.bookDue();
    assertThat(BookingDaysTest.questions(bank)).isEmpty();
    assertThat(bank.has("NORTH")).isEqualTo(14_00);
  }

  private static String numbered(int number, String page) {
    return page.replaceFirst(":28C:\\d+", ":28C:" + number);
  }
}
