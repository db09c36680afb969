package io.tallystick.nostro;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Numbered statements without booking dates or references, on an account that returns to its
 * balance of 100.
 *
 * <p>{@code 0-1 C50@2 D50@1} opens on day 0 and closes on day 1. It has NORTH's credit of 50 with
 * the value date of day 2, and a sweep with that of day 1.
 */
final class UndatedLinesTest {
  private static final int BALANCE = 100;

  @TempDir Path folder;

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          an equal credit was forward-dated | 0 C50@1 D50@0, 0-1 C50@1 D50@1                           | 100 | ''
          the same, sorted by amount        | 0 D50@0 C50@1, 0-1 D50@1 C50@1                           | 100 | ''
          an equal credit is back-valued    | 0 C50@0 D50@0, 0-1 C50@0 D50@1                           | 100 | ''
          the same, sorted by amount        | 0 D50@0 C50@0, 0-1 D50@1 C50@0                           | 100 | ''
          a download may repeat a day       | 0 D50@0 C50@1, 0-1 D50@0 C50@1 D50@1 C50@1               | 100 | CONFLICT 0
          it may repeat equal cycles        | 0 C5@0 D5@0 C5@0 D5@0, 0-1 C5@0 D5@0 C5@0 D5@0 C7@1 D7@1 |  17 | CONFLICT 0
          it has a back-valued credit       | 0, 1 C50@1 D50@1, 0-2 C50@1 D50@1 C50@1 D50@2            | 100 | CONFLICT 1
          it has a forward-dated credit     | 0 C5@1 D5@0, 1 C5@1 D5@1, 0-2 C5@1 D5@0 C5@1 D5@1        |  10 | CONFLICT 0
          its cycles have another order     | 0 C7@0 D7@0, 0 C5@0 D5@0, 0-1 C5@0 D5@0 C7@0 D7@0        |  12 | CONFLICT 0
          """)
  void eachCreditCountsOnce(String name, String statements, long euros, String items)
      throws IOException {
    TestBank bank = new TestBank(folder);
    bank.passTo(2);
    int number = 41;
    for (String statement : statements.split(", ", -1)) {
      bank.load(TestBank.numbered(number++, undated(statement)));
    }

    assertThat(bank.has("NORTH")).isEqualTo(euros * 100);
    assertThat(BookingDaysTest.questions(bank)).isEqualTo(items);
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource({"the balance goes back, 100, 50, CONFLICT 1", "the balance continues, 150, 107, ''"})
  void anEqualLineUnderNewDatesIsNewOnlyIfTheBalanceShowsIt(
      String name, int opening, long euros, String items) throws IOException {
    TestBank bank = new TestBank(folder);
    bank.passTo(2);
    String second = TestBank.statement("1", opening, opening + 57, "1 C50 NORTH", "1 C7 NORTH");
    bank.load(TestBank.withoutBookingDates(TestBank.statement("0", 100, 150, "0 C50 NORTH")));
    bank.load(TestBank.withoutBookingDates(second));

    assertThat(bank.has("NORTH")).isEqualTo(euros * 100);
    assertThat(BookingDaysTest.questions(bank)).isEqualTo(items);
  }

  private static String undated(String text) {
    List<String> words = List.of(text.split(" ", -1));
    Stream<String> lines =
        words.stream()
            .skip(1)
            .map(
                word ->
                    word.replaceAll("(.*)@(.*)", "$2 $1")
                        + (word.startsWith("C") ? " NORTH" : " -"));
    return TestBank.withoutBookingDates(
        TestBank.statement(words.get(0), BALANCE, BALANCE, lines.toArray(String[]::new)));
  }
}
