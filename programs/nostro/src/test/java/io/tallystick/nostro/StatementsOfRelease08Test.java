package io.tallystick.nostro;

import static io.tallystick.nostro.BookingDaysTest.questions;
import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.nostro.table.StatementHabits.Coverage;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A swept account without a declared habit, as release 0.8 booked it: three cycles on day 0, two
 * overlapping statements on day 1, an open doubt on day 2, and two equal intraday credits on day 3.
 */
final class StatementsOfRelease08Test {
  private static final long BOOKED = 260_00;

  @TempDir Path folder;
  private ReleasedBooks released;
  private TestBank bank;

  @BeforeEach
  void open() throws IOException {
    released = ReleasedBooks.open("0.8", "cycles", folder);
    bank = released.bank;
  }

  @Test
  void bookedDaysGetNoNewQuestion() throws IOException {
    bank.bookDue();
    released.assertSameItems();

    bank.saveBooks();
    bank.restart();
    released.loadAllAgain();

    released.assertSameItems();
    released.assertSameBalances();
    assertThat(questions(bank)).isEqualTo("CONFLICT 2");
  }

  @Test
  void aStatementConfirmsBothIntradayCredits() throws IOException {
    released.load("48");

    assertThat(bank.has("NORTH")).isEqualTo(BOOKED);
    assertThat(questions(bank)).isEqualTo("CONFLICT 2");
  }

  @Test
  void aFurtherStatementOfABookedDayIsHeldUntilTheHabitIsDeclared() throws IOException {
    released.load("late");
    assertThat(bank.has("NORTH")).isEqualTo(BOOKED);
    assertThat(questions(bank)).isEqualTo("CONFLICT 0, CONFLICT 2");

    bank.declare(Coverage.SEPARATE);
    released.load("late");
    assertThat(bank.has("NORTH")).isEqualTo(BOOKED + 9_00 + 20_00);
    assertThat(questions(bank)).isEmpty();
  }
}
